package io.hadron.links;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.admin.StreamMetadata.PartitionMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.SourceCalls;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.ObjectId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One look at the streams of a source, and the client that is bound to that cluster. */
record SourceView(HadronClient client, SourceCalls.Streams streams) {
    @Nullable StreamMetadata stream(Mirror mirror) {
        return streams.found().get(mirror.source());
    }

    SourceSight sight(Mirror mirror) {
        StreamMetadata found = stream(mirror);
        return found == null
                ? new SourceSight(streams.clusterId(), 0, 0)
                : new SourceSight(streams.clusterId(), found.id(), found.partitions().size());
    }

    CopyInput.Verdict judge(Mirror mirror, int partition) {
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

    /**
     * Returns true if the link leads to the mirror's own cluster, and its sources back to the
     * mirror.
     */
    boolean isCycle(Mirror mirror, MetadataView own) {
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

    int leaders() {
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
        return Source.await(ClientTools.of(client.admin()).linkSource().ends(partitions));
    }
}
