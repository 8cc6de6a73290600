package io.hadron.cli.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.operations.Figures;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Consumer groups as text for people. */
public final class GroupText {
    private static final Table PARTITIONS =
            new Table(
                    Column.number("PARTITION", "partition"),
                    Column.number("HEAD", "head"),
                    Column.number("END", "committedEnd"),
                    Column.number("OUTSTANDING", "outstanding"),
                    Column.number("IN FLIGHT", "inFlight"),
                    Column.number("WAITING", "waiting"),
                    Column.number("LAG", "lag"),
                    Column.millis("LAG TIME", "lagMs"),
                    Column.number("ACKED", "acked"),
                    Column.number("REDELIVERED", "redelivered"),
                    Column.number("DEAD", "deadLettered"),
                    new Column("MEMBERS", row -> members(row.path("members")), false));

    private GroupText() {}

    /** Describes a group with its partitions. */
    public static String of(JsonNode group) {
        String deadLetter = group.path("deadLetter").asText();
        List<JsonNode> rows = new ArrayList<>();
        group.path("partitions").forEach(rows::add);
        return "Group "
                + group.path("namespace").asText()
                + "/"
                + group.path("name").asText()
                + " on "
                + group.path("stream").asText()
                + (group.path("paused").asBoolean() ? ", PAUSED" : "")
                + (group.path("mirror").asBoolean() ? ", follows the source" : "")
                + "\n  lag: "
                + lag(group)
                + "\n  dead letters: "
                + (deadLetter.isEmpty() ? "none kept" : "to " + deadLetter)
                + stuck(rows)
                + transactions(group)
                + heldBack(group)
                + "\n\n"
                + PARTITIONS.render(rows);
    }

    /** Creates a column for a sum. Marks the sum as a lower bound if partitions are missing. */
    static Column total(String title, String field, Function<JsonNode, String> value) {
        return new Column(
                title,
                row ->
                        row.path(field).isNull()
                                ? "?"
                                : (row.path("complete").asBoolean() ? "" : ">= ")
                                        + value.apply(row.path(field)),
                true);
    }

    static String count(JsonNode number) {
        return Figures.count(number.asLong());
    }

    static String lag(JsonNode group) {
        if (group.path("lag").isNull()) {
            return "unknown, no partition answers";
        }
        return (group.path("complete").asBoolean() ? "" : "at least ")
                + Figures.count(group.path("lag").asLong())
                + " messages, "
                + Figures.age(group.path("lagMs").asLong());
    }

    /** Returns the reasons why dead letters are not copied; empty = none are waiting. */
    private static String stuck(List<JsonNode> partitions) {
        StringBuilder text = new StringBuilder();
        for (JsonNode partition : partitions) {
            String problem = partition.path("deadLetterProblem").asText();
            if (!problem.isEmpty()) {
                text.append("\n    ")
                        .append(Figures.count(partition.path("deadLettering").asLong()))
                        .append(" of partition ")
                        .append(partition.path("partition").asInt())
                        .append(" wait: ")
                        .append(problem);
            }
        }
        return text.toString();
    }

    private static String heldBack(JsonNode group) {
        StringBuilder text = new StringBuilder();
        if (group.path("delayed").asLong() > 0) {
            text.append("\n  delayed: ")
                    .append(count(group.path("delayed")))
                    .append(" messages; hadron group delayed lists them");
        }
        if (group.path("behindKey").asLong() > 0) {
            text.append("\n  behind their key: ")
                    .append(count(group.path("behindKey")))
                    .append(" messages");
        }
        for (JsonNode partition : group.path("partitions")) {
            for (JsonNode key : partition.path("blockedKeys")) {
                text.append(
                        "\n    key %s: %s waiting since %s for %s/%s (%s)"
                                .formatted(
                                        key.path("key").asText(),
                                        count(key.path("behind")),
                                        key.path("since").asText(),
                                        partition.path("partition").asText(),
                                        key.path("offset").asText(),
                                        key.path("state").asText()));
            }
        }
        return text.toString();
    }

    private static String transactions(JsonNode group) {
        Set<String> ids = new LinkedHashSet<>();
        for (JsonNode partition : group.path("partitions")) {
            partition.path("transactions").forEach(id -> ids.add(id.asText()));
        }
        return ids.isEmpty()
                ? ""
                : "\n  transactions: "
                        + count(group.path("undecided"))
                        + " undecided and "
                        + count(group.path("locked"))
                        + " locked messages wait for "
                        + String.join(", ", ids);
    }

    static String members(JsonNode members) {
        List<String> names = new ArrayList<>();
        members.forEach(member -> names.add(member.path("name").asText()));
        return names.isEmpty() ? "-" : String.join(", ", names);
    }
}
