package io.hadron.bench.page;

import io.hadron.bench.compare.Samples;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the page of benchmarks. */
final class Page {
    private final List<Round> rounds;
    private final StringBuilder text = new StringBuilder();

    Page(List<Round> rounds) {
        this.rounds = rounds;
    }

    static boolean isTrial(List<Round> rounds) {
        return rounds.stream().anyMatch(round -> round.origin().trial());
    }

    String markdown() {
        text.setLength(0);
        text.append("# Benchmarks\n\n");
        if (isTrial(rounds)) {
            text.append(
                    "**This is a trial with short times and smaller loads. No broker is warm. Do not quote its figures.**\n\n");
        }
        text.append(
                """
                `./hadron bench page` measures these rows, keeps the [results](results.ndjson), and writes this page. All brokers and
                clients share one machine. On three nodes, **Hadron always syncs before the ack**. Kafka runs without a sync, which
                is its default, and with one. The [method](method.md) has each load, and what favours either side.

                ![The rates and latencies of the table below, as bars](chart.svg)

                Figures are medians. A ratio is Hadron's figure divided by the peer's, and the range behind it is that of the single
                pairs. A row without a range was measured once. CPU leaves out the JVM's compilers, which are
                [listed apart](#other-figures-of-the-same-loads).
                """);
        Stream.of(Part.values()).forEach(this::summary);
        doubts();
        courses();
        details();
        restart();
        origins();
        text.append(
                """

                ## More figures

                | page | subject |
                |---|---|
                | [Cost](cost.md) | syncs, system calls and bytes for a record |
                | [A thousand nodes](scale.md) | the metadata of a large cluster |
                | [Other loads](loads.md) | large batches, transactions, fail-over, Kafka's client |
                | [Features](features.md) | pipelines, topics, compaction, links, TLS, HTTP, workers |
                | [Commands](commands.md) | how to measure on your machine |
                | [Performance](../internals/performance.md) | the limits behind the figures |
                """);
        return text.toString();
    }

    private void summary(Part part) {
        List<Standing> rows =
                Subject.of(part).stream().map(subject -> Standing.of(subject, rounds)).toList();
        boolean compared = rows.stream().anyMatch(row -> !row.matches().isEmpty());
        text.append("\n## ").append(part.title).append("\n\n");
        text.append(
                compared
                        ? "| row | load | Hadron | peer | ratio | Hadron is | target |\n|---|---|--:|--:|---|---|---|\n"
                        : "| row | load | Hadron | target |\n|---|---|--:|---|\n");
        for (Standing row : rows) {
            cells(row.name(), row.subject().title);
            List<Match> matches = row.matches();
            if (matches.isEmpty()) {
                cells(
                        row.isEmpty()
                                ? "not measured"
                                : row.subject().figure.text(row.figure(Contender.HADRON)));
                if (compared) {
                    cells("", "", "");
                }
                lastCell(
                        row.target()
                                .map(row.isEmpty() ? Target::limit : Target::markdown)
                                .orElse(""));
            }
            for (int i = 0; i < matches.size(); i++) {
                if (i > 0) {
                    cells(
                            "",
                            matches.get(i).own() == Contender.HADRON ? "" : "with Kafka's client");
                }
                match(matches.get(i));
            }
        }
    }

    private void match(Match match) {
        Standing row = match.row();
        cells(
                row.subject().figure.text(row.figure(match.own())),
                match.peer().title + ": " + Numbers.text(row.figure(match.peer())),
                match.ratioWithRange(),
                match.isBehind() ? "**" + match.verdict() + "**" : match.verdict());
        lastCell(match.target().or(row::target).map(Target::markdown).orElse(""));
    }

    private void doubts() {
        List<String> doubts = Doubts.of(rounds);
        if (!doubts.isEmpty()) {
            text.append("\n## Reasons for doubt\n\n");
            doubts.forEach(doubt -> text.append("- ").append(doubt).append('\n'));
        }
    }

    private void courses() {
        text.append(
                """

                ## Warm-up

                The table has the figures of each side in the order of time: its turns, or the fifths of a load without a break. A side
                is still getting faster if its last figure is its best, and gains more than 5 % on the one before.

                | row | length of a run | figures |
                |---|--:|---|
                """);
        for (Subject subject : Subject.values()) {
            Standing row = Standing.of(subject, rounds);
            if (!row.isEmpty() && row.course(Contender.HADRON).size() > 1) {
                int seconds = row.rounds().getFirst().seconds();
                cells(row.name(), seconds == 0 ? "" : seconds + " s");
                lastCell(
                        row.sides().stream()
                                .map(side ->
                                        side.title
                                                + ": "
                                                + row.course(side).stream()
                                                        .map(Numbers::text)
                                                        .collect(Collectors.joining(" → ")))
                                .collect(Collectors.joining("; ")));
            }
        }
    }

    private void details() {
        text.append(
                """

                ## Other figures of the same loads

                Processor time and waiting are in percent of one core, and other load in percent of the machine. *Written* is the bytes
                that the least busy node wrote to files for each acknowledged byte: less than 1 means that a replica fell behind.
                *Write-back* is the time that the disk needed after a turn.

                """);
        cells("row", "side");
        Detail.OF_LOADS.forEach(detail -> cells(detail.heading()));
        text.append("|\n|---|---|").append("--:|".repeat(Detail.OF_LOADS.size())).append('\n');
        for (Standing row : Standing.ofLoads(rounds)) {
            for (Contender side : row.sides()) {
                if (!row.detail(side, Detail.BROKER_CPU).isEmpty()) {
                    cells(row.name(), side.title);
                    for (Detail detail : Detail.OF_LOADS) {
                        Samples values = row.detail(side, detail);
                        cells(values.isEmpty() ? "" : Numbers.text(values.median()));
                    }
                    text.append("|\n");
                }
            }
        }
    }

    private void restart() {
        List<Standing> rows =
                Standing.ofLoads(rounds).stream()
                        .filter(row -> row.subject().load.part == Part.RESTARTS)
                        .toList();
        if (rows.isEmpty()) {
            return;
        }
        text.append("\n## After the kill\n\n| row | side | step | s |\n|---|---|---|--:|\n");
        for (Standing row : rows) {
            for (Contender side : row.sides()) {
                for (Detail detail : Detail.OF_RESTART) {
                    if (!row.detail(side, detail).isEmpty()) {
                        cells(row.name(), side.title, detail.title);
                        lastCell(Numbers.text(row.detail(side, detail).median()));
                    }
                }
            }
        }
        text.append(
                "\nThe row `restart` ends when the killed node itself serves the partitions in use. The others hold no records.\n");
    }

    private void origins() {
        if (rounds.isEmpty()) {
            return;
        }
        text.append(
                "\n## Commit and machine\n\n| rows | date | commit | peers | machine | Hadron's start cache |\n|---|---|---|---|---|---|\n");
        for (Origin origin : rounds.stream().map(Round::origin).distinct().toList()) {
            cells(
                    rounds.stream()
                            .filter(round -> round.origin().equals(origin))
                            .map(round -> name(round.row()))
                            .distinct()
                            .collect(Collectors.joining(", ")),
                    origin.date(),
                    "`" + origin.commit() + "`",
                    peers(origin),
                    origin.machine());
            lastCell(origin.startCache() ? "on" : "off");
        }
    }

    private String peers(Origin origin) {
        return rounds.stream()
                .filter(round -> round.origin().equals(origin))
                .flatMap(round -> round.runs().stream())
                .filter(run -> run.side() != Contender.BARE)
                .map(Run::broker)
                .filter(name -> !name.equals("Hadron"))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String name(Subject subject) {
        return "`" + subject.id() + "`";
    }

    private void cells(String... cells) {
        for (String cell : cells) {
            text.append("| ").append(cell).append(' ');
        }
    }

    private void lastCell(String cell) {
        cells(cell);
        text.append("|\n");
    }
}
