package io.hadron.cli.group;

import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.group.GroupPartition;
import io.hadron.operations.group.KafkaMembership;
import java.util.List;

/** A group of Kafka's clients as text for people. */
final class KafkaGroupText {
    private static final Table<GroupPartition> PARTITIONS =
            new Table<>(
                    Column.text("STREAM", GroupPartition::stream),
                    Column.number("PARTITION", GroupPartition::partition),
                    ifCommitted(Column.number("OFFSET", GroupPartition::head)),
                    Column.number("END", GroupPartition::committedEnd),
                    ifCommitted(Column.number("LAG", GroupPartition::lag)),
                    ifCommitted(Column.millis("LAG TIME", GroupPartition::lagMs)),
                    new Column<>("CLIENT", GroupText::members, false));

    private static final Table<KafkaMembership.Member> MEMBERS =
            new Table<>(
                    Column.text("MEMBER", KafkaMembership.Member::id),
                    Column.text("CLIENT", KafkaMembership.Member::clientId),
                    Column.text("HOST", KafkaMembership.Member::host),
                    Column.text("INSTANCE", KafkaMembership.Member::instanceId),
                    Column.number("PARTITIONS", KafkaMembership.Member::partitions));

    private KafkaGroupText() {}

    static String of(GroupDetails group, KafkaMembership kafka) {
        return "Group "
                + Table.oneLine(group.name())
                + "\n  state: "
                + kafka.state()
                + "\n  protocol: "
                + kafka.protocol()
                + "\n  lag: "
                + GroupText.lag(group.figures())
                + "\n"
                + section(PARTITIONS, group.partitions())
                + section(MEMBERS, kafka.members());
    }

    private static <T> String section(Table<T> table, List<T> rows) {
        return rows.isEmpty() ? "" : "\n" + table.render(rows);
    }

    private static Column<GroupPartition> ifCommitted(Column<GroupPartition> column) {
        return new Column<>(
                column.title(), row -> row.head() < 0 ? "-" : column.value().apply(row), true);
    }
}
