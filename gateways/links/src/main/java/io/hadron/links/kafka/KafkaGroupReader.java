package io.hadron.links.kafka;

import io.hadron.core.mirror.CopyState;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads the committed offsets of all groups that the link's user may describe. One call at a time.
 */
public final class KafkaGroupReader {
    private static final String OFFSETS_TOPIC = "__consumer_offsets";

    /**
     * The result of one round.
     *
     * @param offsets by topic. A group that has lost all its offsets there has one entry of -1
     * @param problems by topic: why offsets may be missing
     * @param warnings by topic
     * @param after the metadata after the read
     */
    public record Round(
            Map<String, List<ProgressEntry>> offsets,
            Map<String, String> problems,
            Map<String, Set<String>> warnings,
            KafkaLayout after) {}

    private final BrokerLines lines;
    private final KafkaLookup lookup;

    /** The groups that had offsets in the last complete round, by topic. */
    private final Map<String, Set<String>> readers = new HashMap<>();

    private boolean sawGroups;

    public KafkaGroupReader(BrokerLines lines, KafkaLookup lookup) {
        this.lines = lines;
        this.lookup = lookup;
    }

    /**
     * Blocks.
     *
     * @param held for each topic to read: groups of this cluster that Kafka may have deleted
     */
    public Round read(Map<String, Set<String>> held, KafkaLayout known) {
        Set<String> topics = Set.copyOf(held.keySet());
        // Brokers without topic ids create this topic when they are asked for it.
        boolean mayAsk =
                sawGroups
                        || known.topics().values().stream()
                                .anyMatch(topic -> !topic.idText().isEmpty());
        List<String> watched = mayAsk ? List.of(OFFSETS_TOPIC) : List.of();
        KafkaLayout before = lookup.layout(watched, known.clusterId()::equals);
        sawGroups |= !before.topic(OFFSETS_TOPIC).partitions().isEmpty();
        List<String> problems = new ArrayList<>();
        // In this order, an offset that lies within its log also lies within these bounds.
        List<KafkaLayout.Partition> logs =
                topics.stream().flatMap(topic -> known.topic(topic).partitions().stream()).toList();
        var starts = lookup.bounds(logs, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        List<CommittedOffsets> answers = ask(before.brokers(), held, problems);
        var ends = lookup.bounds(logs, ListOffsetsRequest.LATEST_TIMESTAMP);
        KafkaLayout after =
                lookup.layout(
                        Stream.concat(topics.stream(), watched.stream()).toList(),
                        known.clusterId()::equals);
        // No broker lists the groups of a partition that is offline, or on its way.
        List<KafkaLayout.Partition> coordinators = after.topic(OFFSETS_TOPIC).partitions();
        if (!coordinators.equals(before.topic(OFFSETS_TOPIC).partitions())
                || coordinators.stream().anyMatch(each -> each.leader() == null)) {
            problems.add("a partition of Kafka's " + OFFSETS_TOPIC + " has no steady leader");
        }
        Round round = new Round(new HashMap<>(), new HashMap<>(), new HashMap<>(), after);
        Set<String> answered = new HashSet<>();
        for (CommittedOffsets answer : answers) {
            answered.addAll(answer.groups);
            problems.addAll(answer.problems);
            answer.stable.forEach((key, value) -> {
                var place = new TopicPartition(key.topic(), key.partition());
                add(round, key, value, Math.max(0, starts.getOrDefault(place, 0L)));
                checkEnd(round, key, value.offset(), ends.getOrDefault(place, -1L));
            });
            answer.unread.forEach(
                    (key, error) -> round.problems.put(key.topic(), unread(key.group(), error)));
        }
        for (String topic : topics) {
            if (!problems.isEmpty()) {
                round.problems.put(topic, problems.getFirst());
            } else if (!round.problems.containsKey(topic)) {
                Set<String> earlier = new HashSet<>(held.getOrDefault(topic, Set.of()));
                earlier.retainAll(answered);
                earlier.addAll(readers.getOrDefault(topic, Set.of()));
                addDeleted(round, topic, earlier);
            }
        }
        return round;
    }

    private List<CommittedOffsets> ask(
            List<BrokerAddress> brokers, Map<String, Set<String>> held, List<String> problems) {
        Set<String> topics = Set.copyOf(held.keySet());
        List<CommittedOffsets> answers = new ArrayList<>();
        for (var call :
                brokers.stream()
                        .map(broker ->
                                lines.ask(broker, line -> CommittedOffsets.ofAll(line, topics)))
                        .toList()) {
            try {
                answers.add(call.join());
            } catch (CompletionException e) {
                problems.add(KafkaProblem.of(e).text());
            }
        }
        Set<String> seen = new HashSet<>();
        topics.forEach(topic -> seen.addAll(readers.getOrDefault(topic, Set.of())));
        Set<String> unlisted = new TreeSet<>(seen);
        sawGroups |= answers.stream().anyMatch(answer -> !answer.groups.isEmpty());
        // The first search for a coordinator would create Kafka's topic of offsets.
        if (sawGroups) {
            held.values().forEach(unlisted::addAll);
        }
        for (CommittedOffsets answer : answers) {
            answer.groups.forEach(unlisted::remove);
        }
        for (Iterator<String> groups = unlisted.iterator();
                groups.hasNext() && problems.isEmpty(); ) {
            String group = groups.next();
            try {
                answers.add(find(brokers.getFirst(), group, topics));
            } catch (KafkaProblem e) {
                // The link's user needs no right on a group that began in this cluster.
                if (seen.contains(group) || e.state() != CopyState.REFUSED) {
                    problems.add(e.text());
                }
            }
        }
        return answers;
    }

    /** Only its coordinator can tell that a group is gone. */
    private CommittedOffsets find(BrokerAddress broker, String group, Set<String> topics) {
        FindCoordinatorResponseData found =
                lines.with(
                        broker,
                        line ->
                                line.call(
                                        SourceApi.COORDINATOR,
                                        _ -> new FindCoordinatorRequestData().setKey(group)));
        KafkaProblem.check(found.errorCode(), "the group " + group);
        return lines.with(
                new BrokerAddress(found.host(), found.port()),
                line -> new CommittedOffsets(line, List.of(group), topics));
    }

    private static String unread(String group, short error) {
        return error == Errors.UNSTABLE_OFFSET_COMMIT.code()
                ? "the group " + group + " has offsets in an open transaction"
                : KafkaProblem.of(error, "an offset of the group " + group).text();
    }

    /** People delete a group to read a topic again. Its copied offsets would prevent that. */
    private void addDeleted(Round round, String topic, Set<String> earlier) {
        Set<String> present =
                round.offsets.getOrDefault(topic, List.of()).stream()
                        .map(ProgressEntry::getName)
                        .collect(Collectors.toSet());
        for (String group : earlier) {
            if (!present.contains(group)) {
                add(
                        round,
                        new CommittedOffsets.Key(group, topic, 0),
                        new CommittedOffsets.Value(-1, ""),
                        0);
            }
        }
        readers.put(topic, present);
    }

    private static void checkEnd(Round round, CommittedOffsets.Key key, long offset, long end) {
        if (end >= 0 && offset > end) {
            round.warnings
                    .computeIfAbsent(key.topic(), _ -> new TreeSet<>())
                    .add(
                            "the group "
                                    + key.group()
                                    + " has an offset beyond the end of Kafka's "
                                    + key.topic()
                                    + ". Here it goes on at the end, whatever its auto.offset.reset: reset its offsets in Kafka");
        }
    }

    private static void add(
            Round round, CommittedOffsets.Key key, CommittedOffsets.Value value, long logStart) {
        round.offsets
                .computeIfAbsent(key.topic(), _ -> new ArrayList<>())
                .add(
                        ProgressEntry.newBuilder()
                                .setOwner(ProgressOwner.OWNER_KAFKA_GROUP)
                                .setName(key.group())
                                .setPartition(key.partition())
                                .setOldest(logStart)
                                .setHead(value.offset())
                                .setKafkaMetadata(value.metadata())
                                .build());
    }
}
