package io.hadron.bench.page;

import io.hadron.bench.compare.Samples;
import java.util.List;

/** Draws the rates and latencies, with a bar from zero for each side. */
final class Chart {
    static final String FILE = "chart.svg";

    private static final int TOP = 66;
    private static final int BAR_STEP = 22;
    private static final int MARGIN = 10;
    private static final int TITLES_X = 20;
    private static final int BARS_X = 470;
    private static final int BARS_WIDTH = 185;
    private static final int VERDICTS_X = 746;

    private final StringBuilder svg = new StringBuilder();

    private Chart() {}

    static String svg(List<Round> rounds) {
        Chart chart = new Chart();
        List<Standing> rows =
                Subject.of(Part.SPEED).stream()
                        .map(subject -> Standing.of(subject, rounds))
                        .toList();
        chart.head(Page.isTrial(rounds), TOP + rows.stream().mapToInt(Chart::height).sum() + 4);
        int y = TOP;
        for (Standing row : rows) {
            chart.row(row, y);
            y += height(row);
        }
        return chart.svg + "</svg>\n";
    }

    private static int height(Standing row) {
        return BAR_STEP * Math.max(2, row.sides().size()) + 2 * MARGIN - 4;
    }

    private void head(boolean trial, int height) {
        svg.append(
                """
                <svg xmlns="http://www.w3.org/2000/svg" width="960" height="%1$d" viewBox="0 0 960 %1$d" role="img">
                <title>Hadron against Kafka</title>
                <style>
                text{font:14px system-ui,"Segoe UI",Helvetica,Arial,sans-serif;fill:#1f2933}
                .h{font-weight:600}.s{font-size:12px;fill:#52606d}.r{text-anchor:end}.good{fill:#245a99}.bad{fill:#b3400f}
                .page{fill:#f8fafc;stroke:#d9e0e7}.hadron{fill:#3d78bd}.peer{fill:#b4bec9}
                .client{fill:#93b7e0}.limit{fill:none;stroke:#7b8794;stroke-dasharray:3 3}path{stroke:#d9e0e7}circle{fill:#fff;stroke:#1f2933}
                </style>
                <rect x="0.5" y="0.5" width="959" height="%2$d" rx="10" class="page"/>
                """
                        .formatted(height, height - 1));
        text(
                TITLES_X,
                30,
                trial ? "h bad" : "h",
                trial ? "Trial with short times: do not quote" : "Hadron against Kafka");
        text(
                TITLES_X,
                50,
                "s",
                "Three nodes. Hadron always syncs before the ack. Bars are medians, and dots are runs.");
        text(VERDICTS_X, 50, "s", "Hadron against this side");
    }

    private void row(Standing row, int y) {
        Subject subject = row.subject();
        svg.append("<path d=\"M20 %dh920\"/>\n".formatted(y));
        text(TITLES_X, y + 25, "", subject.title);
        text(
                TITLES_X,
                y + 45,
                "s",
                subject.figure.unit
                        + (subject.moreIsBetter() ? "; more" : "; less")
                        + " is better");
        if (row.isEmpty()) {
            text(BARS_X, y + 35, "s", "not measured");
            return;
        }
        double longest =
                row.sides().stream()
                        .mapToDouble(side -> row.figures(side).max())
                        .max()
                        .orElseThrow();
        int top = y + MARGIN;
        for (Contender side : row.sides()) {
            bar(
                    top,
                    side.title,
                    style(side),
                    row.figures(side),
                    longest == 0 ? 0 : BARS_WIDTH / longest);
            if (side.isPeer()) {
                verdict(new Match(row, Contender.HADRON, side), top + 13);
            }
            top += BAR_STEP;
        }
    }

    private static String style(Contender side) {
        return switch (side) {
            case HADRON -> "hadron";
            case KAFKA_CLIENT, READER, PYTHON -> "client";
            case BARE -> "limit";
            case KAFKA, KAFKA_SYNC, RABBITMQ, RESTATE, DBOS, NO_JOURNAL, BEFORE -> "peer";
        };
    }

    private void verdict(Match match, int y) {
        text(
                VERDICTS_X,
                y,
                match.isBehind() ? "s bad" : "s good",
                Numbers.text(match.ratio()) + " ×, " + match.verdict());
    }

    private void bar(int y, String name, String style, Samples values, double scale) {
        text(BARS_X - 8, y + 13, "s r", name);
        svg.append(
                "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"18\" rx=\"2\" class=\"%s\"/>\n"
                        .formatted(BARS_X, y, Math.round(values.median() * scale), style));
        if (values.sorted().size() > 1) {
            for (double value : values.sorted()) {
                svg.append(
                        "<circle cx=\"%d\" cy=\"%d\" r=\"2.5\"/>\n"
                                .formatted(BARS_X + Math.round(value * scale), y + 9));
            }
        }
        text(BARS_X + 8 + (int) (values.max() * scale), y + 14, "", Numbers.text(values.median()));
    }

    private void text(int x, int y, String style, String words) {
        svg.append(
                "<text x=\"%d\" y=\"%d\" class=\"%s\">%s</text>\n".formatted(x, y, style, words));
    }
}
