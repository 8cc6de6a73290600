package io.hadron.links;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.admin.StreamMetadata.PartitionMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.SourceCalls;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.wire.ProgressEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One look at the streams of a source, and the client that is bound to that cluster. */
record SourceView(HadronClient client, SourceCalls.Streams streams) implements SourceLook {
    @Override
    public Object connection() {
        return client;
    }

    @Override
    public @Nullable Shape shape(Mirror mirror) {
        StreamMetadata found = stream(mirror);
        return found == null
                ? null
                : new Shape(found.maxRecordBytes(), streams.dense().contains(mirror.source()));
    }

    @Nullable StreamMetadata stream(Mirror mirror) {
        return streams.found().get(mirror.source());
    }

    @Override
    public SourceSight sight(Mirror mirror) {
        StreamMetadata found = stream(mirror);
        return found == null
                ? new SourceSight(streams.clusterId(), 0, 0)
                : new SourceSight(streams.clusterId(), found.id(), found.partitions().size());
    }

    @Override
    public CopyInput.Verdict judge(Mirror mirror, int partition) {
        HadronException refusal = streams.forbidden().get(mirror.source());
        return refusal == null
                ? sight(mirror).judge(mirror.pin(), mirror.source(), partition)
                : SourceErrors.of(refusal);
    }

    boolean isForeignTo(List<Mirror> mirrors) {
        return mirrors.stream()
                .map(Mirror::pin)
                .anyMatch(pin -> pin != null && !pin.clusterId().equals(streams.clusterId()));
    }

    /**
     * Returns true if the stream exists, and differs from the mirror's pin, partitions or limit.
     */
    boolean hasNewsFor(Mirror mirror) {
        StreamMetadata found = stream(mirror);
        return found != null
                && !(sight(mirror).equals(mirror.pin()) && mirror.hasLimit(found.maxRecordBytes()));
    }

    @Override
    public boolean isCycle(Mirror mirror, MetadataView own) {
        if (!streams.clusterId().equals(String.valueOf(own.clusterId()))
                || !sight(mirror).fits(mirror.pin())) {
            return false;
        }
        Set<ObjectId> passed = new HashSet<>();
        Mirror at = mirror;
        while (at != null && at.link().equals(mirror.link())) {
            if (!passed.add(at.id())) {
                return true;
            }
            at = Mirror.of(own.stream(at.spec().stream()));
        }
        return false;
    }

    @Override
    public int leaders() {
        return (int)
                streams.found().values().stream()
                        .flatMap(one -> one.partitions().stream())
                        .map(PartitionMetadata::leader)
                        .filter(node -> !node.isEmpty())
                        .distinct()
                        .count();
    }

    /** Reads committed ends, by the source's control group. Blocks. */
    Map<Long, Long> ends(List<PartitionMetadata> partitions) {
        return HadronSource.await(ClientTools.of(client.admin()).linkSource().ends(partitions));
    }

    @Override
    public List<Long> endsOf(List<Place> places) {
        List<PartitionMetadata> partitions =
                places.stream()
                        .map(place ->
                                Objects.requireNonNull(stream(place.mirror()))
                                        .partitions()
                                        .get(place.partition()))
                        .toList();
        Map<Long, Long> ends = ends(partitions);
        return partitions.stream().map(each -> ends.getOrDefault(each.group(), -1L)).toList();
    }

    @Override
    public Feed read(PartitionCopy copy, Continuity proof, int windowBytes) {
        return new SourceChannel(copy).open(client, proof, windowBytes);
    }

    @Override
    public Function<LedMirror, SourceProgress> progress(List<MirrorProgress> mirrors) {
        List<String> followers =
                mirrors.stream()
                        .flatMap(each ->
                                Stream.concat(
                                        each.followers.groups().stream(),
                                        each.followers.schedules().stream()))
                        .distinct()
                        .toList();
        ProgressReading reading =
                ClientTools.of(client.admin())
                        .progress()
                        .readForLink(
                                mirrors.stream().map(each -> each.mirror.sourceName()).toList(),
                                followers);
        Map<Long, List<ProgressEntry>> byStream =
                reading.rows().stream()
                        .map(SourceView::entry)
                        .collect(Collectors.groupingBy(ProgressEntry::getStream));
        return led ->
                new SourceProgress(reading, byStream.getOrDefault(led.sourceStreamId(), List.of()));
    }

    private static ProgressEntry entry(ProgressRow row) {
        try {
            return ProgressEntry.parseFrom(row.toBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
