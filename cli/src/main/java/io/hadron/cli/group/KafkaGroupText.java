package io.hadron.cli.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import java.util.ArrayList;
import java.util.List;

/** A group of Kafka's clients as text for people. */
final class KafkaGroupText {
    private static final Table PARTITIONS =
            new Table(
                    Column.text("STREAM", "stream"),
                    Column.number("PARTITION", "partition"),
                    ifCommitted(Column.number("OFFSET", "head")),
                    Column.number("END", "committedEnd"),
                    ifCommitted(Column.number("LAG", "lag")),
                    ifCommitted(Column.millis("LAG TIME", "lagMs")),
                    new Column("CLIENT", row -> GroupText.members(row.path("members")), false));

    private static final Table MEMBERS =
            new Table(
                    Column.text("MEMBER", "id"),
                    Column.text("CLIENT", "clientId"),
                    Column.text("HOST", "host"),
                    Column.text("INSTANCE", "instanceId"),
                    Column.number("PARTITIONS", "partitions"));

    private KafkaGroupText() {}

    static String of(JsonNode group) {
        JsonNode kafka = group.path("kafka");
        return "Group "
                + Table.oneLine(group.path("name").asText())
                + "\n  state: "
                + kafka.path("state").asText()
                + "\n  protocol: "
                + kafka.path("protocol").asText()
                + "\n  lag: "
                + GroupText.lag(group)
                + "\n"
                + section(PARTITIONS, group.path("partitions"))
                + section(MEMBERS, kafka.path("members"));
    }

    private static String section(Table table, JsonNode array) {
        List<JsonNode> rows = new ArrayList<>();
        array.forEach(rows::add);
        return rows.isEmpty() ? "" : "\n" + table.render(rows);
    }

    private static Column ifCommitted(Column column) {
        return new Column(
                column.title(),
                row -> row.path("head").asLong() < 0 ? "-" : column.value().apply(row),
                true);
    }
}
