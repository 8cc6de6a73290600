package io.hadron.links;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.ClientRuntime;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.LinkSourceEnds;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.ObjectRef;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Reads objects and ends of a source for an operator, who has no token for that cluster. Blocks.
 */
final class SourceListing {
    private SourceListing() {}

    static LinkSourceResponse objects(Source source) {
        HadronClient client = source.client();
        // One attempt gives the cause before the caller's time is over.
        Source.await(ClientRuntime.copies(client).clusterId());
        LinkSourceResponse.Builder all = LinkSourceResponse.newBuilder();
        for (String kind : List.of("Stream", "Group")) {
            for (ObjectInfo object : client.admin().get(kind, "", "")) {
                all.addObjectsBuilder()
                        .setRef(
                                ObjectRef.newBuilder()
                                        .setKind(kind)
                                        .setNamespace(object.ref().namespace())
                                        .setName(object.ref().name()))
                        .setId(object.id())
                        .setYaml(object.yaml());
            }
        }
        return all.build();
    }

    static LinkSourceResponse ends(Source source, List<String> names) {
        SourceView view = source.lookUp(names, true);
        Map<String, StreamMetadata> found = view.streams().found();
        Map<Long, Long> ends =
                view.ends(
                        found.values().stream()
                                .flatMap(stream -> stream.partitions().stream())
                                .toList());
        LinkSourceResponse.Builder all = LinkSourceResponse.newBuilder();
        for (String name : new LinkedHashSet<>(names)) {
            StreamMetadata stream = found.get(name);
            if (stream == null) {
                throw HadronException.of(
                        Fault.of(ErrorCode.FORBIDDEN, "the source shows no stream " + name));
            }
            LinkSourceEnds.Builder row = all.addEndsBuilder().setStream(name);
            for (StreamMetadata.PartitionMetadata partition : stream.partitions()) {
                Long end = ends.get(partition.group());
                if (end == null) {
                    throw HadronException.of(
                            Fault.of(
                                    ErrorCode.UNAVAILABLE,
                                    name
                                            + "/"
                                            + partition.index()
                                            + " has no leader that answers"));
                }
                row.addEnds(end);
            }
        }
        return all.build();
    }
}
