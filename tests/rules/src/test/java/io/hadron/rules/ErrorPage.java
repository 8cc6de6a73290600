package io.hadron.rules;

import io.hadron.core.model.ProblemCode;
import io.hadron.proto.ErrorCode;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** The table of error codes as a Markdown page. */
final class ErrorPage {
    private static final String INTRO =
            """
            # Error codes

            Generated from the table of codes; do not edit.

            Names and numbers never change. A code that is marked *retry* may go away without a change by the caller, and the
            Java client retries such requests until its time is over. With the outcome *UNKNOWN*, the request may have taken
            effect, or may do so later. All other codes have the outcome DEFINITE: nothing of the request will ever appear. If a
            failure states another outcome than this table, the failure is right. The Python and TypeScript clients add
            [codes of their own](../guide/clients.md#errors).
            """;

    /** Codes whose numbers lie in a range. */
    private record Block(int from, int to, String title) {}

    private static final List<Block> BLOCKS =
            List.of(
                    new Block(1, 99, "Protocol and connection"),
                    new Block(100, 199, "Names and schema"),
                    new Block(200, 299, "Leadership and replication"),
                    new Block(300, 399, "Publishing and storage"),
                    new Block(400, 499, "Consumer groups"),
                    new Block(500, 599, "Transactions"),
                    new Block(600, Integer.MAX_VALUE, "Other"));

    private ErrorPage() {}

    static String text() {
        StringBuilder page = new StringBuilder(INTRO);
        for (Block block : BLOCKS) {
            page.append("\n## ").append(block.title()).append("\n\n");
            page.append("| number | code | marks | meaning | what to do |\n");
            page.append("|---:|---|---|---|---|\n");
            Arrays.stream(ErrorCode.values())
                    .filter(code -> code.number() >= block.from() && code.number() <= block.to())
                    .forEach(code -> row(page, code));
        }
        List<String> errors = Arrays.stream(ErrorCode.values()).map(ErrorCode::name).toList();
        StringJoiner shared = new StringJoiner(", ");
        StringBuilder rows = new StringBuilder();
        for (ProblemCode code : ProblemCode.values()) {
            if (errors.contains(code.name())) {
                shared.add("`" + code.name() + "`");
            } else {
                rows.append("| `").append(code.name()).append("` | ");
                rows.append(cell(code.meaning())).append(" |\n");
            }
        }
        page.append(problemsIntro(shared)).append(rows);
        return page.toString();
    }

    private static String problemsIntro(StringJoiner sharedCodes) {
        return """

        ## Problems

        When a change is refused, each problem in it has a code of its own, in brackets behind its message. The request as a
        whole has one of the codes above, such as `INVALID_DDL` or `REVISION_CONFLICT`. These codes mean the same as above:
        %s.

        | code | meaning |
        |---|---|
        """
                .formatted(sharedCodes);
    }

    private static void row(StringBuilder page, ErrorCode code) {
        page.append("| ").append(code.number());
        page.append(" | `").append(code.name()).append("` | ");
        StringJoiner marks = new StringJoiner(", ");
        if (code.retryable()) {
            marks.add("retry");
        }
        if (code.mayTakeEffect()) {
            marks.add("UNKNOWN");
        }
        page.append(marks).append(" | ");
        page.append(cell(code.meaning())).append(" | ");
        page.append(cell(code.advice())).append(" |\n");
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }
}
