package io.hadron.cli.group;

import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.core.text.Plural;
import io.hadron.operations.Figures;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.group.GroupFigures;
import io.hadron.operations.group.GroupPartition;
import io.hadron.operations.group.GroupRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Consumer groups as text for people. */
public final class GroupText {
    private static final Table<GroupPartition> PARTITIONS =
            new Table<>(
                    Column.number("PARTITION", GroupPartition::partition),
                    Column.number("HEAD", GroupPartition::head),
                    Column.number("END", GroupPartition::committedEnd),
                    Column.number("OUTSTANDING", GroupPartition::outstanding),
                    Column.number("IN FLIGHT", GroupPartition::inFlight),
                    Column.number("WAITING", GroupPartition::waiting),
                    Column.number("LAG", GroupPartition::lag),
                    Column.millis("LAG TIME", GroupPartition::lagMs),
                    Column.number("ACKED", GroupPartition::acked),
                    Column.number("REDELIVERED", GroupPartition::redelivered),
                    Column.number("DEAD", GroupPartition::deadLettered),
                    new Column<>("MEMBERS", GroupText::members, false));

    private GroupText() {}

    /** Describes a group with its partitions. */
    public static String of(GroupDetails group) {
        if (group.kafka() != null) {
            return KafkaGroupText.of(group, group.kafka());
        }
        String deadLetter = group.deadLetter();
        List<GroupPartition> rows = group.partitions();
        return "Group "
                + group.namespace()
                + "/"
                + group.name()
                + " on "
                + group.stream()
                + (group.paused() ? ", PAUSED" : "")
                + (group.mirror() ? ", follows the source" : "")
                + "\n  lag: "
                + lag(group.figures())
                + (waitsForMember(group) ? "; no consumer is connected" : "")
                + "\n  dead letters: "
                + (deadLetter.isEmpty() ? "none stored" : "to " + deadLetter)
                + stuck(rows)
                + transactions(group)
                + heldBack(group)
                + count("deleted before they were finished", rows, GroupPartition::skipped)
                + count("unmatched", rows, GroupPartition::unmatched)
                + count("postponed", rows, GroupPartition::postponed)
                + "\n\n"
                + PARTITIONS.render(rows);
    }

    /** Creates a column for a sum. Marks the sum as a lower bound if partitions are missing. */
    static Column<GroupRow> total(
            String title,
            Function<GroupFigures, @Nullable Long> figure,
            LongFunction<String> format) {
        return new Column<>(
                title,
                row -> {
                    Long sum = figure.apply(row.figures());
                    return sum == null
                            ? "?"
                            : (row.figures().complete() ? "" : ">= ") + format.apply(sum);
                },
                true);
    }

    private static long orZero(@Nullable Long figure) {
        return figure == null ? 0 : figure;
    }

    static String lag(GroupFigures group) {
        if (group.lag() == null) {
            return group.outstanding() == null ? "unknown, no partition answers" : "unknown";
        }
        return (group.complete() ? "" : "at least ")
                + Plural.of(group.lag(), "message")
                + ", "
                + Figures.age(orZero(group.lagMs()));
    }

    private static boolean waitsForMember(GroupDetails group) {
        GroupFigures figures = group.figures();
        return !group.mirror()
                && figures.complete()
                && orZero(figures.lag()) > 0
                && orZero(figures.members()) == 0;
    }

    /** Returns the reasons why dead letters are not copied; empty = none are waiting. */
    private static String stuck(List<GroupPartition> partitions) {
        StringBuilder text = new StringBuilder();
        for (GroupPartition partition : partitions) {
            String problem = partition.deadLetterProblem();
            if (!problem.isEmpty()) {
                text.append("\n    ")
                        .append(Figures.count(partition.deadLettering()))
                        .append(" of partition ")
                        .append(partition.partition())
                        .append(" wait: ")
                        .append(problem);
            }
        }
        return text.toString();
    }

    private static String count(
            String name, List<GroupPartition> rows, ToLongFunction<GroupPartition> figure) {
        long sum = rows.stream().mapToLong(figure).sum();
        return sum == 0 ? "" : "\n  " + name + ": " + Figures.count(sum) + " so far";
    }

    private static String heldBack(GroupDetails group) {
        StringBuilder text = new StringBuilder();
        if (orZero(group.figures().delayed()) > 0) {
            text.append("\n  delayed: ")
                    .append(Plural.of(orZero(group.figures().delayed()), "message"))
                    .append("; hadron group delayed lists them");
        }
        if (orZero(group.figures().behindKey()) > 0) {
            text.append("\n  behind their key: ")
                    .append(Plural.of(orZero(group.figures().behindKey()), "message"));
        }
        for (GroupPartition partition : group.partitions()) {
            for (GroupPartition.BlockedKey key : partition.blockedKeys()) {
                text.append(
                        "\n    key %s: %s waiting since %s for %s/%s (%s)"
                                .formatted(
                                        key.key(),
                                        Figures.count(key.behind()),
                                        key.since(),
                                        partition.partition(),
                                        key.offset(),
                                        key.state()));
            }
        }
        return text.toString();
    }

    private static String transactions(GroupDetails group) {
        Set<String> ids = new LinkedHashSet<>();
        for (GroupPartition partition : group.partitions()) {
            ids.addAll(partition.transactions());
        }
        return ids.isEmpty()
                ? ""
                : "\n  transactions: "
                        + Figures.count(orZero(group.figures().undecided()))
                        + " undecided and "
                        + Plural.of(orZero(group.figures().locked()), "locked message")
                        + " wait for "
                        + String.join(", ", ids);
    }

    static String members(GroupPartition partition) {
        List<String> names = partition.members().stream().map(GroupPartition.Member::name).toList();
        return names.isEmpty() ? "-" : String.join(", ", names);
    }
}
