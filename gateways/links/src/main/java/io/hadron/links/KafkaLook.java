package io.hadron.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.core.fields.CopiedTopic;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.StreamSpec;
import io.hadron.links.kafka.EpochOrigins;
import io.hadron.links.kafka.KafkaGroupReader;
import io.hadron.links.kafka.KafkaLayout;
import io.hadron.links.kafka.KafkaLayout.Partition;
import io.hadron.links.kafka.KafkaProblem;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One look at the topics of a Kafka cluster. A pin holds hashes of Kafka's ids, so their formulas
 * must never change.
 */
record KafkaLook(KafkaLinkSource connection, KafkaLayout layout) implements SourceLook {
    static String pinOf(String clusterId) {
        return UUID.nameUUIDFromBytes(clusterId.getBytes(UTF_8)).toString();
    }

    /** The term of a leader whose epoch is unknown is 0. */
    static long termOf(Partition partition) {
        return partition.epoch() + 1L;
    }

    @Override
    public SourceSight sight(Mirror mirror) {
        KafkaLayout.Topic topic = layout.topic(mirror.source());
        SourceSight pin = mirror.pin();
        long byName = EpochOrigins.number("name " + mirror.source());
        // An upgrade of Kafka gives old topics an id.
        boolean named = topic.idText().isEmpty() || (pin != null && pin.streamId() == byName);
        long id = named ? byName : EpochOrigins.number("id " + topic.idText());
        return new SourceSight(
                pinOf(layout.clusterId()),
                topic.partitions().isEmpty() ? 0 : id,
                topic.partitions().size());
    }

    @Override
    public @Nullable Shape shape(Mirror mirror) {
        if (partitions(mirror).isEmpty() || partitions(mirror).size() > StreamSpec.MAX_PARTITIONS) {
            return null;
        }
        long asked = connection.rules(mirror).batchBytes();
        int most = connection.host.config().limits().recordBytes();
        StreamSpec spec =
                asked == 0
                        ? mirror.stream().spec()
                        : CopiedTopic.of(
                                        Map.of("max.message.bytes", Long.toString(asked)),
                                        Set.of(),
                                        1,
                                        1,
                                        most)
                                .spec();
        return new Shape(spec.maxRecordSize().toInt(), true);
    }

    @Override
    public CopyInput.Verdict judge(Mirror mirror, int partition) {
        CopyInput.Verdict verdict = compare(mirror, partition);
        if (verdict instanceof Barred barred) {
            return barred.state().isStop() && !layout.confirmed()
                    ? new Barred(
                            CopyState.UNREACHABLE,
                            "not all of Kafka's brokers answer; one says: " + barred.problem())
                    : barred;
        }
        Partition at = partitions(mirror).get(partition);
        return at.leader() == null
                ? new Barred(CopyState.UNREACHABLE, "Kafka's " + at + " has no leader")
                : verdict;
    }

    private CopyInput.Verdict compare(Mirror mirror, int partition) {
        SourceSight pin = mirror.pin();
        SourceSight sight = sight(mirror);
        KafkaProblem problem = layout.topic(mirror.source()).problem();
        if (pin != null && !pin.clusterId().equals(sight.clusterId())) {
            return new Barred(
                    CopyState.SOURCE_GONE,
                    SourceErrors.cut(
                            "the link leads to the Kafka cluster "
                                    + layout.clusterId()
                                    + ", but the mirror has copied from another one"));
        }
        if (problem != null) {
            return SourceErrors.of(problem);
        }
        if (pin == null && sight.streamId() == 0) {
            return new Barred(CopyState.REFUSED, "Kafka has no topic " + mirror.source());
        }
        if (sight.partitions() > StreamSpec.MAX_PARTITIONS) {
            return new Barred(
                    CopyState.REFUSED,
                    "the topic has "
                            + sight.partitions()
                            + " partitions, and a stream at most "
                            + StreamSpec.MAX_PARTITIONS);
        }
        if (pin != null && pin.streamId() != sight.streamId()) {
            return new Barred(
                    CopyState.SOURCE_GONE,
                    "Kafka's topic "
                            + mirror.source()
                            + " was deleted"
                            + (sight.streamId() == 0 ? "" : ", and created anew"));
        }
        return sight.judge(pin, mirror.source(), partition);
    }

    private List<Partition> partitions(Mirror mirror) {
        return layout.topic(mirror.source()).partitions();
    }

    @Override
    public boolean outdates(PartitionCopy copy) {
        List<Partition> all = partitions(copy.mirror());
        long proven = copy.provenTerm();
        return proven >= 0
                && copy.partition < all.size()
                && termOf(all.get(copy.partition)) > proven;
    }

    /** Leaders move, and a window that shrinks would end all attempts. */
    @Override
    public int leaders() {
        return Math.min(
                layout.brokers().size(),
                layout.topics().values().stream()
                        .mapToInt(topic -> topic.partitions().size())
                        .sum());
    }

    @Override
    public Feed read(PartitionCopy copy, Continuity proof, int windowBytes) {
        return new KafkaFeed(connection, copy, partitions(copy.mirror()).get(copy.partition))
                .open(proof, windowBytes);
    }

    @Override
    public List<Long> endsOf(List<Place> places) {
        return connection.lookup.ends(
                places.stream()
                        .map(place -> partitions(place.mirror()).get(place.partition()))
                        .toList());
    }

    @Override
    public Function<LedMirror, SourceProgress> progress(List<MirrorProgress> mirrors) {
        Map<String, Set<String>> held = new HashMap<>();
        for (MirrorProgress each : mirrors) {
            held.computeIfAbsent(each.mirror.sourceName(), _ -> new HashSet<>()).addAll(each.held);
        }
        KafkaGroupReader.Round round = connection.groups.read(held, layout);
        KafkaLook after = new KafkaLook(connection, round.after());
        return led ->
                new SourceProgress(
                        after.reading(led, round),
                        round.offsets().getOrDefault(led.sourceName(), List.of()));
    }

    /** Offsets mean the mirror's records only if the proven leaders still lead after their read. */
    private ProgressReading reading(LedMirror led, KafkaGroupReader.Round round) {
        String problem = round.problems().get(led.sourceName());
        Mirror mirror = Objects.requireNonNull(Mirror.of(led.stream()));
        List<Partition> same = sight(mirror).fits(mirror.pin()) ? partitions(mirror) : List.of();
        return new ProgressReading(
                List.of(),
                same.stream()
                        .map(each ->
                                new ProgressReading.Answer(
                                        0, termOf(each), led.sourceStreamId(), each.index()))
                        .toList(),
                problem == null
                        ? List.of()
                        : List.of(
                                new ProgressReading.Unread(
                                        0,
                                        0,
                                        HadronException.of(
                                                Fault.of(ErrorCode.UNAVAILABLE, problem)))),
                round.warnings().getOrDefault(led.sourceName(), Set.of()).stream()
                        .map(text -> new ProgressReading.Gap("", SourceErrors.cut(text)))
                        .toList(),
                List.of());
    }
}
