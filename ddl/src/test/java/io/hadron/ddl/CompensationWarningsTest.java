package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables are written as in {@link WorkflowRulesTest}. {@code «a→b»} follows the advice. */
class CompensationWarningsTest {
    private static final String MENDED = "«([^→]*)→([^»]*)»";

    private static String document(String stages) {
        return WorkflowRulesTest.document(
                        "go",
                        stages.replace("PAID", "charge; ONE / ship; after: [charge]")
                                .replace("UNDO", "dependencies: [charge.o]")
                                .replace(
                                        "MAYBE",
                                        "outputs: [{name: o}, {name: x, optional: true}, {name: y, optional: true}]")
                                .replace("WAIT", "await: {types: [ok], timeout: 1d}")
                                .replace(
                                        "BRANCH",
                                        "await: {types: [ok], timeout: 1d, onTimeout: continue}"))
                .replace(" LETTERS", "\n  deadLetter: dead");
    }

    /** Returns each hazard as {@code refused LINE TEXT} or {@code warned LINE TEXT}. */
    private static List<String> hazards(String document) {
        DdlResult parsed = DdlParser.parse(List.of(new SourceFile("f", document.replace("!", ""))));
        assertThat(parsed.problems()).as(document).isEmpty();
        return Stream.concat(
                        parsed.lint().stream().map(it -> "refused " + it.place().line() + " " + it),
                        parsed.warnings().stream()
                                .map(it -> "warned " + it.place().line() + " " + it.text()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill«→, ship»]; UNDO LETTERS | as a dead letter, and refund does not undo charge: bill is only stopped
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill«→, ship»]; UNDO / sorry; onFailure: [ship] | ends after sorry
                    warned  | PAID / bill; after: [ship] / refund; !onFailure: [ship«→, bill»]; UNDO LETTERS | add bill to 'onFailure' of refund
                    warned  | PAID / mail; after: [ship] / refund; !onFailure: [ship]; UNDO«→ / keep; onFailure: [mail]; undoes: []» LETTERS | give mail an onFailure stage of its own with 'undoes: []'
                    warned  | PAID / mail / refund; !onFailure: [ship«→, mail»]; uses: [charge.o] LETTERS | if mail is given up
                    warned  | PAID / mail / refund; !onFailure: [ship«→, mail»]; after: [charge] LETTERS | if mail is given up
                    warned  | PAID / mail; after: [ship, refund] / refund; !onFailure: [ship]; UNDO«→ / h; onFailure: [mail]; UNDO» LETTERS | charge; give mail an onFailure stage
                    refused | PAID / w; after: [ship]; WAIT / late; onFailure: [w] / refund; !onFailure: [ship«→, w»]; UNDO | if w is given up
                    warned  | PAID / w; after: [ship]; BRANCH / call; dependencies: [w.timeout] / refund; !onFailure: [ship«→, call»]; UNDO LETTERS | if call is given up
                    refused | charge; ONE / w; WAIT / remind; onFailure: [w]; ONE / again; dependencies: [remind.o]; WAIT / ship; after: [again] / refund; !onFailure: [ship«→, again»]; UNDO LETTERS | if again is given up
                    refused | a; MANY / pick; each: a.o; ONE / ship; after: [pick] / back; !onFailure: [ship«→, pick»]; each: pick.o LETTERS | back does not undo pick
                    warned  | charge; MAYBE / ship; after: [charge] / refund; onFailure: [ship]; !dependencies: [charge.o«, →]; uses: [»charge.x] | move charge.x from 'dependencies' to 'uses'
                    refused | charge; MAYBE / ship / refund; onFailure: [ship]; !dependencies: [charge.o«, →]; uses: [»charge.x] / sorry; onFailure: [ship]; UNDO | refund is skipped if charge.x is absent
                    refused | charge; MAYBE / wrap; dependencies: [charge.x]; ONE / ship / refund; onFailure: [ship]; !dependencies: [charge.o«, →]; uses: [»wrap.o] | if wrap.o is absent
                    refused | PAID / w; BRANCH / refund; onFailure: [ship]; !dependencies: [charge.o«, →]; uses: [»w.event] | if w.event is absent
                    refused | PAID / back; onFailure: [ship]; MAYBE / refund; «→onFailure: [ship]; »!dependencies: [charge.o«, →]; uses: [»back.x] | an 'onFailure' of its own
                    refused | w; «WAIT→BRANCH» / ask; «onFailure: [w]→dependencies: [w.timeout]»; ONE / charge; !dependencies: [ask.o] | give w 'onTimeout: continue'
                    refused | w; WAIT / free; onFailure: [w]; ONE / tell; «→onFailure: [w]; »!dependencies: [free.o] | give it onFailure: [w]
                    warned  | a; ONE / h; onFailure: [a]; ONE / close; !uses: [a.o«, →] / other; dependencies: [»h.o] | close never gets h.o
                    refused | w; BRANCH / charge; dependencies: [w.event]; MAYBE / ship / refund; onFailure: [ship]; !dependencies: [charge.o«, →]; uses: [»charge.x] / sorry; onFailure: [ship]; UNDO | if charge.x is absent
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill«→, ship»] LETTERS | if refund undoes charge, add ship
                    refused | PAID / bill; after: [ship] / back; !onFailure: [bill]«→; undoes: []» LETTERS | else give it 'undoes: []'
                    refused | d; MAYBE / a; dependencies: [d.x]; ONE / b; dependencies: [d.y] / ship; after: [a, b] / ua; !onFailure: [ship«→, b»]; dependencies: [a.o] LETTERS | if b is given up
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill]; UNDO / sorry; onFailure: [ship]«→; undoes: []» | ends after sorry
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill«→, ship»]; UNDO / sorry; onFailure: [ship, bill]; undoes: [] | ends after sorry
                    refused | charge; MAYBE / ship / coupon; onFailure: [ship]; !dependencies: [charge.o, charge.x] / refund; onFailure: [ship]; UNDO«→; undoes: [charge]» | if refund undoes charge, say so in its 'undoes'
                    refused | charge; ONE / w; after: [charge]; WAIT / refund; onFailure: [w]; UNDO; ONE / tell; «→onFailure: [w]; »!dependencies: [refund.o] | give it onFailure: [w]
                    refused | charge; ONE / w; after: [charge]; WAIT / refund; onFailure: [w]; UNDO; ONE / tell; «→undoes: []; »!dependencies: [refund.o] | or 'undoes'
                    refused | PAID / bill; after: [ship] / refund; !onFailure: [bill«→, ship»] / sorry; onFailure: [ship] | ends after sorry without refund
                    """)
    void theAdviceEndsTheHazard(String verdict, String stages, String text) {
        String document = document(stages.replaceAll(MENDED, "$1"));
        long line = document.substring(0, document.indexOf('!')).lines().count();
        assertThat(hazards(document))
                .singleElement()
                .asString()
                .startsWith(verdict + " " + line + " ")
                .contains(text);
        assertThat(hazards(document(stages.replaceAll(MENDED, "$2")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PAID / refund; onFailure: [ship]; UNDO / sorry; onFailure: [charge, ship] LETTERS",
                // The failure of ship is parked.
                "PAID / bill; after: [ship] / refund; onFailure: [bill]; UNDO",
                "PAID / courier; onFailure: [ship] / refund; onFailure: [courier]; UNDO LETTERS",
                "PAID / refund; onFailure: [ship]; UNDO; ONE / tell; dependencies: [refund.o] / alert; onFailure: [refund] LETTERS",
                "PAID / bill; after: [ship] / one; onFailure: [ship]; UNDO / two; onFailure: [bill]; UNDO LETTERS",
                "w; WAIT / ask; onFailure: [w] / charge; after: [ask]; ONE / ship; after: [charge] / refund; onFailure: [ship]; UNDO LETTERS",
                "charge; ONE / w; WAIT / remind; onFailure: [w]; UNDO / ship; after: [remind] LETTERS",
                "charge; MAYBE / ship / refund; onFailure: [ship]; UNDO / coupon; onFailure: [ship]; dependencies: [charge.x] LETTERS",
                "d; MAYBE / a; dependencies: [d.x]; ONE / b; dependencies: [d.y]; ONE / sa; dependencies: [a.o] / sb; dependencies: [b.o] / ua; onFailure: [sa]; dependencies: [a.o] / ub; onFailure: [sb]; dependencies: [b.o] LETTERS",
                "PAID / refund; onFailure: [ship] LETTERS",
                "PAID / bill; after: [ship] / refund; onFailure: [ship, bill] / back; onFailure: [bill] LETTERS",
                "a; MANY / pick; each: a.o; MAYBE / ship; after: [pick] / back; onFailure: [pick, ship]; dependencies: [a.o, pick.x]",
                "w; BRANCH / remind; dependencies: [w.timeout]; ONE / close; uses: [w.event, remind.o] / h; onFailure: [close]"
            })
    void aSoundGraphGetsNoWarning(String stages) {
        assertThat(hazards(document(stages))).isEmpty();
    }

    @Test
    void theGraphsOfTheGuideGetNoWarning() throws IOException {
        List<String> documents =
                Stream.of(
                                Files.readString(Path.of("../docs/guide/workflows.md"))
                                        .split("```yaml\n", -1))
                        .skip(1)
                        .map(block -> block.substring(0, block.indexOf("```")))
                        .map(block ->
                                block.startsWith("- ")
                                        ? "kind: Pipeline\nmetadata: {name: p}\nspec:\n  input: in\n  triggers: [go]\n  stages:\n"
                                                + block.indent(2)
                                        : block)
                        .filter(block -> block.startsWith("kind:"))
                        .toList();
        assertThat(documents)
                .hasSizeGreaterThan(4)
                .allSatisfy(document -> assertThat(hazards(document)).isEmpty());
    }

    @Test
    void theLargestGraphSaysThatItHasMoreWarnings() {
        String stages =
                IntStream.range(1, 97)
                        .mapToObj(i -> " / s%d; MAYBE; dependencies: [s%d.x]".formatted(i, i - 1))
                        .collect(Collectors.joining());
        assertThat(
                        hazards(
                                document(
                                        "PAID / refund; onFailure: [ship]; UNDO / s0; MAYBE"
                                                + stages
                                                + " LETTERS")))
                .hasSize(21)
                .last()
                .asString()
                .contains("more than 20 warnings");
    }
}
