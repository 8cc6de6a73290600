package io.hadron.operations.link;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.core.fields.StreamFields;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds what mirrors lack although their ends equal Kafka's: records that their own retention has
 * deleted, and the offsets of groups that have committed in both clusters.
 */
final class KafkaShortfalls {
    private record Place(String group, String stream, int partition) {}

    /** By their subjects, so that one partition stands for all. */
    final Map<List<String>, String> warnings = new LinkedHashMap<>();

    /** The mirrors that cannot be promoted without a loss. */
    final Set<String> refused = new HashSet<>();

    /** The first advice for each cause. */
    private final Map<String, String> remedies = new LinkedHashMap<>();

    /** The advice for each group whose offsets differ. */
    private final Map<String, String> differing = new LinkedHashMap<>();

    private final Map<String, Map<String, KafkaFacts.Reading>> readers = new HashMap<>();
    private final Map<Place, Long> offsetsHere = new HashMap<>();
    private final Set<String> runningHere = new HashSet<>();

    /** The offsets of the groups without members, by stream. */
    private final Map<String, List<Place>> idleHere = new HashMap<>();

    void find(Admin admin, String link, List<ComparedObject> mirrors, KafkaFacts clients) {
        try {
            boolean followed = mirrors.stream().anyMatch(ComparedObject::followsKafkaGroups);
            index(clients, followed ? groups(admin) : List.of());
            mirrors.stream()
                    .gather(Gatherers.windowFixed(KafkaTopics.PAGE))
                    .forEach(page -> findIn(admin, link, page));
        } catch (HadronException e) {
            warnings.put(
                    List.of(),
                    "the first offsets and the groups were not compared: " + e.fault().message());
            mirrors.forEach(mirror -> refused.add(mirror.name()));
            remedies.put("unknown", "repeat the command");
        }
    }

    /** Offsets also differ while a group runs in Kafka, and nobody should delete those. */
    List<String> advice(Predicate<String> atRest) {
        Stream<String> deletion =
                differing.entrySet().stream()
                        .filter(each -> atRest.test(each.getKey()))
                        .map(Map.Entry::getValue)
                        .limit(1);
        return Stream.concat(remedies.values().stream(), deletion).distinct().toList();
    }

    private static List<KafkaGroupInfo> groups(Admin admin) {
        var listing = admin.kafkaGroups().list("");
        if (!listing.problems().isEmpty()) {
            throw HadronException.of(
                    Fault.of(ErrorCode.UNAVAILABLE, listing.problems().getFirst()));
        }
        return listing.groups();
    }

    private void findIn(Admin admin, String link, List<ComparedObject> page) {
        // A mirror follows Kafka's start, so Kafka is asked last.
        List<List<PartitionOffsets>> logs = new ArrayList<>();
        page.forEach(mirror -> logs.add(admin.offsets(mirror.name(), StartAt.first())));
        List<KafkaFacts.Topic> topics =
                ClientTools.of(admin)
                        .links()
                        .kafkaStarts(link, page.stream().map(ComparedObject::topic).toList());
        for (int i = 0; i < page.size(); i++) {
            check(page.get(i), logs.get(i), topics.get(i));
        }
    }

    void index(KafkaFacts clients, List<KafkaGroupInfo> here) {
        for (KafkaFacts.Group group : clients.groups()) {
            for (KafkaFacts.Reading each : group.reads()) {
                readers.computeIfAbsent(each.topic(), _ -> new LinkedHashMap<>())
                        .put(group.id(), each);
            }
        }
        for (KafkaGroupInfo group : here) {
            if (!group.members().isEmpty()) {
                runningHere.add(group.id());
            }
            for (KafkaGroupInfo.Position each : group.positions()) {
                Place place = new Place(group.id(), each.stream(), each.partition());
                offsetsHere.put(place, each.offset());
                if (each.offset() >= 0
                        && group.members().isEmpty()
                        && clients.groupsProblem().isEmpty()) {
                    idleHere.computeIfAbsent(each.stream(), _ -> new ArrayList<>()).add(place);
                }
            }
        }
    }

    void check(ComparedObject mirror, List<PartitionOffsets> logs, KafkaFacts.Topic topic) {
        if (topic.starts().size() < logs.size()) {
            refuse(
                    mirror,
                    "start",
                    "the configs and first offsets of " + topic.name() + " are unknown",
                    "give the link's user Read and DescribeConfigs on the topic");
            return;
        }
        if (mirror.followsKafkaGroups()) {
            checkOnlyHere(mirror.name(), topic.name());
        }
        SpecView here = mirror.spec();
        SpecView there = DocumentViews.of(topic.yaml()).spec();
        String anew =
                "copy the mirror anew: hadron delete "
                        + mirror.ref()
                        + " --allow-data-loss, then repeat link mirror";
        boolean compacted =
                here.is(StreamFields.COMPACT, true) || here.is(StreamFields.WAS_COMPACTED, true);
        if (compacted && there.is(StreamFields.COMPACT, false)) {
            refuse(
                    mirror,
                    "compaction",
                    mirror.name() + " was compacted here, and Kafka keeps all records of a key",
                    anew);
        }
        // Compaction moves a start too, but only over replaced records.
        boolean trims =
                !compacted
                        || here.has(StreamFields.RETENTION_TIME)
                        || here.has(StreamFields.RETENTION_SIZE);
        boolean shorter = !ShorterLimits.of(there, here).isEmpty();
        for (PartitionOffsets log : logs) {
            long start = topic.starts().get(log.partition());
            long retained = topic.retained().get(log.partition());
            boolean lacks = trims && start < log.lowMark();
            String text =
                    mirror.name()
                            + "/"
                            + log.partition()
                            + " has deleted the offsets "
                            + start
                            + " to "
                            + (log.lowMark() - 1)
                            + ", which Kafka still has";
            if (lacks && (shorter || (retained >= 0 && retained < log.lowMark()))) {
                refuse(mirror, "retained", text, anew);
            } else if (lacks) {
                warnings.putIfAbsent(
                        List.of(mirror.name(), "expired"), text + " beyond its retention");
            }
            if (mirror.followsKafkaGroups()) {
                readers.getOrDefault(topic.name(), Map.of())
                        .forEach((group, reading) ->
                                checkGroup(mirror, log, group, reading, start, lacks));
            }
        }
    }

    /** The copy of a deleted group looks like a group that began here, so this only warns. */
    private void checkOnlyHere(String stream, String topic) {
        Map<String, KafkaFacts.Reading> there = readers.getOrDefault(topic, Map.of());
        for (Place place : idleHere.getOrDefault(stream, List.of())) {
            KafkaFacts.Reading reading = there.get(place.group());
            if (reading == null || !reading.offsets().containsKey(place.partition())) {
                warnings.putIfAbsent(
                        List.of(stream, "only here " + place.group()),
                        "the group "
                                + place.group()
                                + " has an offset on "
                                + topic
                                + "/"
                                + place.partition()
                                + " here, but none in Kafka: if it is to begin anew, delete its offsets here");
            }
        }
    }

    private void checkGroup(
            ComparedObject mirror,
            PartitionOffsets log,
            String group,
            KafkaFacts.Reading reading,
            long start,
            boolean lacks) {
        Long there = reading.offsets().get(log.partition());
        if (there == null) {
            return;
        }
        long here = offsetsHere.getOrDefault(new Place(group, mirror.name(), log.partition()), -1L);
        long first = Math.min(Math.max(start, log.lowMark()), log.committedEnd());
        long ahead =
                Math.clamp(here, first, log.committedEnd())
                        - Math.clamp(there, first, log.committedEnd());
        String subject =
                "the group "
                        + group
                        + " is at "
                        + there
                        + " in Kafka's "
                        + reading.topic()
                        + "/"
                        + log.partition();
        String deletion =
                "kafka-consumer-groups --delete-offsets --group "
                        + group
                        + " --topic "
                        + reading.topic();
        if (ahead > 0 && runningHere.contains(group) && !reading.assigned()) {
            // The group has moved before its producers, or a trial uses its id.
            warnings.putIfAbsent(
                    List.of(mirror.name(), "ahead " + group),
                    subject + ", but runs here and goes on from " + here);
        } else if (here < 0 || ahead != 0) {
            refuse(
                    mirror,
                    "group " + group,
                    subject
                            + (here < 0
                                    ? ", but has no offset here"
                                    : ", but at " + here + " here"));
            differing.putIfAbsent(
                    group, "in the cluster whose offsets are wrong, run: " + deletion);
        } else if (lacks && there < log.lowMark()) {
            refuse(mirror, "group " + group, subject + ", and would skip to " + log.lowMark());
            remedies.putIfAbsent(
                    "slow group",
                    "let the group read on in Kafka. If nobody uses it, run there: " + deletion);
        }
    }

    private void refuse(ComparedObject mirror, String subject, String text, String advice) {
        refuse(mirror, subject, text);
        remedies.putIfAbsent(subject, advice);
    }

    private void refuse(ComparedObject mirror, String subject, String text) {
        warnings.putIfAbsent(List.of(mirror.name(), subject), text);
        refused.add(mirror.name());
    }
}
