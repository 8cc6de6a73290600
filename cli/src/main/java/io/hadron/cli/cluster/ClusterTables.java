package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;

/** The tables of nodes and of control groups with a problem. */
final class ClusterTables {
    static final Table NODES =
            new Table(
                    Column.text("ID", "id"),
                    Column.text("ADDRESS", "address"),
                    Column.text("RACK", "rack"),
                    new Column("STATE", ClusterTables::state, false),
                    Column.text("PID", "pid"),
                    Column.number("REPLICAS", "replicas"),
                    Column.number("LEADERS", "leaders"),
                    Column.number("ONLY COPIES", "onlyCopies"),
                    Column.number("STOPPED", "stopped"),
                    Column.text("CRC", "crc"),
                    Column.text("VERSION", "version"),
                    Column.millis("UP", "uptimeMs"),
                    Column.number("LEVEL", "featureLevel"));

    static final Table TROUBLES =
            new Table(
                    Column.text("GROUP", "group"),
                    Column.text("STATE", "state"),
                    Column.text("LEADER", "leader"),
                    Column.number("TERM", "term"),
                    new Column("REPLICAS", row -> list(row.path("replicas")), false),
                    new Column("MISSING", row -> list(row.path("missing")), false));

    private ClusterTables() {}

    private static String state(JsonNode row) {
        String mode = row.path("mode").asText();
        String state =
                row.path("state").asText()
                        + (row.path("diskFull").asBoolean() ? ", disk full" : "");
        return mode.isEmpty() || mode.equals("active") ? state : state + ", " + mode;
    }

    private static String list(JsonNode texts) {
        StringBuilder out = new StringBuilder();
        texts.forEach(text -> out.append(out.isEmpty() ? "" : ",").append(text.asText()));
        return out.isEmpty() ? "-" : out.toString();
    }
}
