package io.hadron.operations.link;

import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Judges the clients of a Kafka for a promotion. The copied offsets are final if they were the same
 * before and after their copy, and no member at the source has records left to read.
 */
final class KafkaRisks {
    private record Place(String group, String topic) {}

    private enum Cause {
        UNKNOWN_GROUPS,
        UNCOPIED_GROUP,
        TRANSACTION,
        RUNNING_GROUP,
        STATE
    }

    final Set<String> warnings = new LinkedHashSet<>();
    final List<PromotionResult.Group> groups = new ArrayList<>();

    private final ChosenMirrors chosen;
    private final Map<String, List<ComparedObject>> mirrors;
    private final Function<String, List<Long>> ends;
    private final Map<Place, Map<Integer, Long>> copied = new HashMap<>();
    private final Set<String> unsafe = new HashSet<>();
    private final Set<String> moving = new HashSet<>();
    private final Map<Cause, String> advice = new EnumMap<>(Cause.class);

    /**
     * @param before the clients before the last copy of their offsets
     * @param ends those of a mirror, by partition
     */
    KafkaRisks(
            ChosenMirrors chosen,
            KafkaFacts before,
            KafkaFacts now,
            Function<String, List<Long>> ends) {
        this.chosen = chosen;
        this.mirrors = chosen.byTopic();
        this.ends = ends;
        for (KafkaFacts.Group group : before.groups()) {
            group.reads()
                    .forEach(each ->
                            copied.put(new Place(group.id(), each.topic()), each.offsets()));
        }
        checkKnown(before.groupsProblem());
        checkKnown(now.groupsProblem());
        now.transactions().forEach(this::check);
        StateTopics state = new StateTopics(now.names(), now.groups());
        for (KafkaFacts.Group group : now.groups()) {
            check(group, state.of(group));
            List<String> left =
                    state.doubtful(group).stream().filter(name -> !chosen.hasCopyOf(name)).toList();
            if (!left.isEmpty()) {
                warnings.add(new Omission("group", group.id(), StateTopics.DOUBT, left).line());
            }
        }
        if (now.groupsProblem().isEmpty()) {
            checkDeleted(now);
        }
        Omission.of(now.omissions()).forEach(each -> warnings.add(each.line()));
    }

    boolean isSafe(String stream) {
        return !unsafe.contains(stream);
    }

    /** Returns true if the group's offsets in Kafka are known to be final. */
    boolean isAtRest(String group) {
        return !advice.containsKey(Cause.UNKNOWN_GROUPS) && !moving.contains(group);
    }

    /** Returns the remedy for the first risk of each kind. */
    List<String> advice() {
        return List.copyOf(advice.values());
    }

    /** Kafka also drops the offsets of abandoned groups at any time, so this only warns. */
    private void checkDeleted(KafkaFacts now) {
        Map<Place, Map<Integer, Long>> gone = new HashMap<>(copied);
        for (KafkaFacts.Group group : now.groups()) {
            group.reads().forEach(each -> gone.remove(new Place(group.id(), each.topic())));
        }
        gone.forEach((place, offsets) -> {
            if (!offsets.isEmpty()
                    && mirrors.getOrDefault(place.topic(), List.of()).stream()
                            .anyMatch(ComparedObject::followsKafkaGroups)) {
                moving.add(place.group());
                warnings.add(
                        "Kafka has just deleted the offsets of the group "
                                + place.group()
                                + " on "
                                + place.topic()
                                + ", and their copies may stay here");
            }
        });
    }

    private void checkKnown(String problem) {
        if (problem.isEmpty()) {
            return;
        }
        warnings.add("the source's groups are unknown: " + problem);
        chosen.streams
                .values()
                .forEach(mirror ->
                        refuse(
                                mirror,
                                Cause.UNKNOWN_GROUPS,
                                "check the source, let the link's user describe its groups, and repeat the command"));
    }

    private void check(KafkaFacts.Transaction open) {
        warnings.add(
                (open.id().isEmpty() ? "a transaction" : "the transaction of " + open.id())
                        + " is open in "
                        + open.topic()
                        + "/"
                        + open.partition()
                        + " from offset "
                        + open.firstOffset());
        for (ComparedObject mirror : mirrors.getOrDefault(open.topic(), List.of())) {
            refuse(
                    mirror,
                    Cause.TRANSACTION,
                    "stop the source's producers, and repeat the command. Kafka aborts the transaction of a dead producer after its transaction.timeout.ms");
        }
    }

    private void check(KafkaFacts.Group group, List<String> state) {
        List<String> lost = state.stream().filter(topic -> !chosen.hasCopyOf(topic)).toList();
        SortedSet<String> others = new TreeSet<>(state);
        for (KafkaFacts.Reading reading : group.reads()) {
            others.add(reading.topic());
            for (ComparedObject mirror : mirrors.getOrDefault(reading.topic(), List.of())) {
                check(group, reading, mirror);
                if (!lost.isEmpty() && mirror.followsKafkaGroups()) {
                    warnings.add(
                            "the Streams job "
                                    + group.id()
                                    + " would lose its state: there is no mirror of "
                                    + Omission.some(lost));
                    refuse(
                            mirror,
                            Cause.STATE,
                            "add these topics with: hadron link mirror "
                                    + chosen.link()
                                    + " "
                                    + reading.topic());
                }
            }
        }
        others.removeIf(topic -> mirrors.containsKey(topic) || chosen.wasPromoted(topic));
        List<String> staying = others.stream().filter(chosen::hasCopyOf).toList();
        if (!staying.isEmpty()) {
            warnings.add(
                    "the group "
                            + group.id()
                            + " also uses "
                            + Omission.some(staying)
                            + ", still mirrored: "
                            + (state.stream().anyMatch(staying::contains)
                                    ? "a Streams job cannot run here until its own topics are promoted too"
                                    : "stop all its members at the source, and wait for caught-up, before one starts here"));
        }
        others.removeIf(topic -> chosen.hasCopyOf(topic) || lost.contains(topic));
        if (!others.isEmpty()) {
            warnings.add(
                    "the group "
                            + group.id()
                            + " also reads topics without a mirror: "
                            + Omission.some(others));
        }
    }

    private void check(KafkaFacts.Group group, KafkaFacts.Reading reading, ComparedObject mirror) {
        String subject = "the group " + group.id();
        if (group.members() > 0) {
            warnings.add(
                    subject
                            + " still has "
                            + Plural.of(group.members(), "member")
                            + " at the source");
        }
        if (!mirror.followsKafkaGroups()) {
            if (!reading.offsets().isEmpty()) {
                warnings.add(
                        "the offsets of " + subject + " on " + reading.topic() + " are not copied");
                refuse(
                        mirror,
                        Cause.UNCOPIED_GROUP,
                        "copy the offsets with: hadron link mirror "
                                + chosen.link()
                                + " "
                                + reading.topic());
            }
            return;
        }
        Map<Integer, Long> offsets =
                copied.getOrDefault(new Place(group.id(), reading.topic()), Map.of());
        boolean moved = !offsets.equals(reading.offsets());
        long unread = unread(offsets, ends.apply(mirror.name()));
        boolean fresh = !moved && !(reading.assigned() && unread > 0);
        if (moved) {
            warnings.add(subject + " still commits offsets at the source");
        }
        if (!fresh) {
            moving.add(group.id());
            refuse(
                    mirror,
                    Cause.RUNNING_GROUP,
                    "stop "
                            + subject
                            + " at the source, and repeat the command. A member that does not leave, as with Kafka Streams, counts until its session.timeout.ms is over");
        }
        boolean bounded = offsets.keySet().containsAll(reading.offsets().keySet());
        groups.add(
                new PromotionResult.Group(
                        new KafkaGroupName(group.id()).qualified(),
                        mirror.name(),
                        fresh,
                        bounded ? Long.valueOf(fresh ? 0 : unread) : null));
    }

    private static long unread(Map<Integer, Long> offsets, List<Long> ends) {
        return offsets.entrySet().stream()
                .filter(each -> each.getKey() < ends.size())
                .mapToLong(each -> Math.max(0, ends.get(each.getKey()) - each.getValue()))
                .sum();
    }

    private void refuse(ComparedObject mirror, Cause cause, String remedy) {
        unsafe.add(mirror.name());
        advice.putIfAbsent(cause, remedy);
    }
}
