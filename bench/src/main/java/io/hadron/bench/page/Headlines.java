package io.hadron.bench.page;

import java.util.List;
import java.util.stream.Collectors;

/** The main figures in the project's README. */
final class Headlines {
    static final String BEGIN = "<!-- figures of ./hadron bench page -->\n";
    static final String END = "<!-- end of figures -->";

    private Headlines() {}

    /** Returns the README with new lines between its two marks. */
    static String replace(String readme, List<Round> rounds) {
        int begin = readme.indexOf(BEGIN);
        int end = readme.indexOf(END, begin);
        if (begin < 0 || end < 0) {
            throw new IllegalStateException(
                    "README.md lacks the marks of its figures; add the lines "
                            + BEGIN.strip()
                            + " and "
                            + END);
        }
        if (Page.isTrial(rounds)) {
            throw new IllegalStateException(
                    "the results are from a trial; move them, and draw them with --dir");
        }
        return readme.substring(0, begin)
                + BEGIN
                + "\n| | Hadron, synced | others |\n|---|---|---|"
                + Subject.HEADLINES.stream()
                        .map(subject -> line(Standing.of(subject, rounds)))
                        .collect(Collectors.joining())
                + "\n\n"
                + behind(Page.published(rounds))
                + readme.substring(end);
    }

    private static String line(Standing row) {
        Subject subject = row.subject();
        List<Contender> sides =
                row.sides().stream()
                        .filter(side -> row.runs(side).size() >= subject.load.rounds())
                        .toList();
        if (!sides.contains(Contender.HADRON)) {
            return Template.row(subject.title, "not measured", "");
        }
        String own = row.text(Contender.HADRON);
        if (sides.contains(Contender.PYTHON)) {
            own = "Java: " + own + "; Python: " + Numbers.text(row.figure(Contender.PYTHON));
        }
        return Template.row(
                subject.title,
                own,
                sides.stream()
                        .filter(Contender::isPeer)
                        .map(peer -> peer.title + ": " + Numbers.text(row.figure(peer)))
                        .collect(Collectors.joining("; ")));
    }

    /** Names every row in which a peer beats Hadron's own clients, so that the table hides none. */
    private static String behind(List<Round> rounds) {
        String rows =
                Subject.rows()
                        .flatMap(subject -> Standing.of(subject, rounds).matches().stream())
                        .filter(match ->
                                match.isBehind()
                                        && (match.own() == Contender.HADRON
                                                || match.own() == Contender.PYTHON))
                        .map(Headlines::loss)
                        .collect(Collectors.joining());
        return rows.isEmpty() ? "" : "Hadron is behind in these tests:\n" + rows + "\n\n";
    }

    private static String loss(Match match) {
        Standing row = match.row();
        return "\n- %s%s%s: %s, against %s for %s."
                .formatted(
                        row.subject().title,
                        row.subject().load.part == Part.WORKFLOW_CLUSTER ? ", three nodes" : "",
                        match.own() == Contender.PYTHON ? ", Python workers" : "",
                        row.text(match.own()),
                        Numbers.text(row.figure(match.peer())),
                        match.peer().title);
    }
}
