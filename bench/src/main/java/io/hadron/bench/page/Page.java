package io.hadron.bench.page;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the page that compares Hadron with other brokers and workflow engines. */
final class Page {
    private static final String COMPARISON =
            "| row | load | Hadron | compared with | ratio | Hadron is |\n|---|---|--:|--:|---|---|";

    private final List<Round> rounds;

    Page(List<Round> rounds) {
        this.rounds = published(rounds);
    }

    static boolean isTrial(List<Round> rounds) {
        return rounds.stream().anyMatch(round -> round.origin().trial());
    }

    static String trialWarning(List<Round> rounds) {
        return isTrial(rounds)
                ? "\n\n**This is a trial with short times and smaller loads. No broker is warm. Do not quote its figures.**"
                : "";
    }

    /**
     * Leaves out the comparisons of Hadron with itself, which concern only its developers, and the
     * retired row.
     */
    static List<Round> published(List<Round> rounds) {
        return rounds.stream()
                .filter(round -> round.row().load.part != Part.JOURNAL)
                .filter(round -> round.row() != Subject.RATE)
                .map(round -> round.without(Contender.BEFORE))
                .toList();
    }

    String markdown() {
        List<Standing> speed = Standing.of(Part.SPEED, rounds);
        List<String> doubts = Doubts.of(rounds);
        return Template.fill(
                "brokers",
                Map.of(
                        "trial",
                        trialWarning(rounds),
                        "workflows",
                        workflows(Part.WORKFLOWS),
                        "workflow cluster",
                        workflows(Part.WORKFLOW_CLUSTER),
                        "three nodes",
                        comparison(speed, Contender.HADRON),
                        "reader",
                        comparison(with(speed, Contender.READER), Contender.READER),
                        "kafka client",
                        comparison(with(speed, Contender.KAFKA_CLIENT), Contender.KAFKA_CLIENT),
                        "one node",
                        comparison(Standing.of(Part.OTHER, rounds), Contender.HADRON),
                        "resources",
                        resources(),
                        "doubts",
                        doubts.isEmpty() ? "None." : "- " + String.join("\n- ", doubts),
                        "machines",
                        machines()));
    }

    private static List<Standing> with(List<Standing> rows, Contender side) {
        return rows.stream().filter(row -> row.subject().load.sides.contains(side)).toList();
    }

    private String workflows(Part part) {
        List<Standing> rows = Standing.of(part, rounds);
        return "With Java workers:\n\n"
                + comparison(rows, Contender.HADRON)
                + "\n\nWith Python workers:\n\n"
                + comparison(rows, Contender.PYTHON);
    }

    /** Returns a table of one of Hadron's sides against each peer. */
    static String comparison(List<Standing> rows, Contender own) {
        StringBuilder table = new StringBuilder(COMPARISON);
        for (Standing row : rows) {
            List<Match> matches =
                    row.matches().stream().filter(match -> match.own() == own).toList();
            if (matches.isEmpty()) {
                table.append(
                        Template.row(row.name(), row.subject().title, row.text(own), "", "", ""));
            }
            for (Match match : matches) {
                boolean first = match.equals(matches.getFirst());
                table.append(
                        Template.row(
                                first ? row.name() : "",
                                first ? row.subject().title : "",
                                first ? row.text(own) : "",
                                match.peer().title + ": " + row.text(match.peer()),
                                match.ratioWithRange(),
                                match.isBehind()
                                        ? "**" + match.verdict() + "**"
                                        : match.verdict()));
            }
        }
        return table.toString();
    }

    private String resources() {
        StringBuilder table = new StringBuilder();
        for (Standing row : Standing.ofLoads(rounds)) {
            if (row.matches().isEmpty()) {
                continue;
            }
            Contender peer = row.matches().getFirst().peer();
            Detail each =
                    row.subject().load.part.hasWorkflows()
                            ? Detail.WORKFLOW_CPU
                            : Detail.RECORD_CPU;
            table.append(
                    Template.row(
                            row.name(),
                            peer.title,
                            both(row, peer, Detail.BROKER_CPU),
                            both(row, peer, each),
                            both(row, peer, Detail.CLIENT_CPU),
                            both(row, peer, Detail.RESTING_CPU),
                            both(row, peer, Detail.MEMORY)));
        }
        return table.toString();
    }

    private static String both(Standing row, Contender peer, Detail detail) {
        if (row.detail(Contender.HADRON, detail).isEmpty()) {
            return "";
        }
        return Numbers.text(row.detail(Contender.HADRON, detail).median())
                + " / "
                + Numbers.text(row.detail(peer, detail).median());
    }

    private String machines() {
        StringBuilder table = new StringBuilder();
        for (Origin origin : rounds.stream().map(Round::origin).distinct().toList()) {
            List<Round> measured =
                    rounds.stream().filter(round -> round.origin().equals(origin)).toList();
            Stream<String> peers =
                    measured.stream()
                            .flatMap(round -> round.runs().stream())
                            .filter(run ->
                                    run.side() != Contender.BARE && !run.broker().equals("Hadron"))
                            .map(Run::broker);
            table.append(
                    Template.row(
                            list(measured.stream().map(round -> "`" + round.row().id() + "`")),
                            list(peers),
                            origin.text()));
        }
        return table.toString();
    }

    static String list(Stream<String> names) {
        return names.distinct().collect(Collectors.joining(", "));
    }
}
