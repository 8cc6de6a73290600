package io.hadron.operations.group;

import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.client.admin.KafkaGroupInfo.Position;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Kafka's groups in the form of native groups, so that scripts read both kinds alike. */
final class KafkaGroupAnswers {

    private KafkaGroupAnswers() {}

    /** Returns a row for each stream. A group without streams, such as Connect's, gets one row. */
    static List<GroupRow> rows(KafkaGroupInfo group) {
        Map<String, List<Position>> streams =
                group.positions().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Position::stream, TreeMap::new, Collectors.toList()));
        return (streams.isEmpty() ? List.of(group.positions()) : streams.values())
                .stream()
                        .map(positions -> asNative(group, positions))
                        .map(part ->
                                GroupRow.of(
                                        part,
                                        figures(group, part, GroupPartition.Unanswered.all(part))))
                        .toList();
    }

    /** Adds {@code kafka} to the native fields, and {@code stream} to each partition. */
    static GroupDetails of(KafkaGroupInfo group) {
        List<GroupPartition> answered = new ArrayList<>();
        List<GroupPartition.Unanswered> missing = new ArrayList<>();
        for (Position position : group.positions()) {
            if (isAnswered(position)) {
                answered.add(GroupPartition.of(partition(position), position.stream()));
            } else {
                missing.add(GroupPartition.Unanswered.of(unanswered(position), position.stream()));
            }
        }
        GroupInfo whole = asNative(group, group.positions());
        return GroupDetails.of(
                whole, figures(group, whole, missing), answered, KafkaMembership.of(group));
    }

    static SeekPreview preview(KafkaGroupInfo now, KafkaGroupInfo moved) {
        Map<String, Position> before =
                now.positions().stream()
                        .collect(Collectors.toMap(KafkaGroupAnswers::place, position -> position));
        List<SeekPreview.Move> rows = new ArrayList<>();
        for (Position next : moved.positions()) {
            Position old = before.get(place(next));
            rows.add(
                    new SeekPreview.Move(
                            next.partition(),
                            old == null ? -1 : old.offset(),
                            next.offset(),
                            old == null ? 0 : old.lag().records(),
                            next.lag().records(),
                            next.stream()));
        }
        return new SeekPreview(now.lag(), moved.lag(), rows);
    }

    static String place(Position position) {
        return position.stream() + "/" + position.partition();
    }

    static boolean isAnswered(Position position) {
        return position.lag().problem().isEmpty();
    }

    /** A null sum means that no partition answers, and not that there is none. */
    private static GroupFigures figures(
            KafkaGroupInfo group, GroupInfo part, List<GroupPartition.Unanswered> missing) {
        boolean known = group.positions().isEmpty() || !part.partitions().isEmpty();
        return GroupFigures.of(part, known, (long) group.members().size(), missing);
    }

    private static GroupInfo asNative(KafkaGroupInfo group, List<Position> positions) {
        KafkaGroupName name = new KafkaGroupName(group.id());
        List<GroupInfo.Partition> answered = new ArrayList<>();
        List<GroupInfo.Unanswered> missing = new ArrayList<>();
        for (Position position : positions) {
            if (isAnswered(position)) {
                answered.add(partition(position));
            } else {
                missing.add(unanswered(position));
            }
        }
        String streams =
                positions.stream()
                        .map(Position::stream)
                        .distinct()
                        .map(name::relative)
                        .collect(Collectors.joining(","));
        return new GroupInfo(
                name.namespace(), name.toString(), streams, 0, false, "", answered, missing);
    }

    private static GroupInfo.Partition partition(Position position) {
        KafkaGroupInfo.Lag lag = position.lag();
        KafkaGroupInfo.Member member = position.member();
        return new GroupInfo.Partition(
                position.partition(),
                new GroupInfo.Offsets(position.offset(), lag.end(), lag.lowMark(), -1),
                new GroupInfo.Counts(0, 0, 0, 0),
                new GroupInfo.Totals(0, 0, 0, 0, 0),
                lag.records(),
                lag.ageMs(),
                0,
                0,
                member == null
                        ? List.of()
                        : List.of(new GroupInfo.Member(member.clientId(), member.host(), 0, 0)),
                "");
    }

    private static GroupInfo.Unanswered unanswered(Position position) {
        return new GroupInfo.Unanswered(
                position.partition(), "", ErrorCode.UNAVAILABLE, position.lag().problem());
    }
}
