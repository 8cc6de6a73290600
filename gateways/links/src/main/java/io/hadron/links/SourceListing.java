package io.hadron.links;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.LinkSourceEnds;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.ObjectRef;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads objects and ends of a source for an operator, who has no token for that cluster. Blocks.
 */
final class SourceListing {
    private static final Set<String> WITH_LEVEL = Set.of("Group", "Pipeline");

    private SourceListing() {}

    /** Lists the objects from which a running link derives its followers. */
    static LinkCalls.Survey survey(HadronClient client) {
        return new LinkCalls.Survey(
                client.admin().get("Stream,Group,Pipeline,Schedule,Connector", "", ""),
                true,
                List.of(),
                roles(client));
    }

    private static List<String> roles(HadronClient client) {
        CallerDescription token = client.admin().access().whoAmI();
        return token.rolesApply() ? token.documents() : List.of();
    }

    static LinkSourceResponse objects(HadronSource source, LinkSourceRequest request) {
        HadronClient client = source.client();
        // One attempt gives the cause before the caller's time is over.
        HadronSource.await(ClientTools.of(client.admin()).copies().clusterId());
        LinkSourceResponse.Builder all = LinkSourceResponse.newBuilder();
        String kinds =
                "Stream,Group"
                        + (request.getAllKinds()
                                ? ",Pipeline,Schedule,Connector,Job,Account,Plugin"
                                : "");
        for (ObjectInfo object : client.admin().get(kinds, "", "")) {
            all.addObjectsBuilder()
                    .setRef(
                            ObjectRef.newBuilder()
                                    .setKind(object.ref().kind())
                                    .setNamespace(object.ref().namespace())
                                    .setName(object.ref().name()))
                    .setId(object.id())
                    .setYaml(object.yaml())
                    // The facts of these kinds are the source's feature level.
                    .setJson(WITH_LEVEL.contains(object.ref().kind()) ? object.json() : "");
        }
        if (request.getReadersOfCount() > 0) {
            addReaders(
                    all,
                    ClientTools.of(client.admin())
                            .progress()
                            .readForLink(request.getReadersOfList(), List.of()));
        }
        return all.addAllRoles(roles(client)).setAllKinds(request.getAllKinds()).build();
    }

    private static void addReaders(LinkSourceResponse.Builder all, ProgressReading reading) {
        Set<Long> read =
                reading.rows().stream()
                        .filter(row -> row.owner() == ProgressRow.Owner.KAFKA_GROUP)
                        .map(ProgressRow::stream)
                        .collect(Collectors.toSet());
        all.getObjectsList().stream()
                .filter(object -> read.contains(object.getId()))
                .forEach(stream ->
                        all.addKafkaStreams(
                                stream.getRef().getNamespace() + "/" + stream.getRef().getName()));
    }

    static LinkSourceResponse ends(HadronSource source, List<String> names) {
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
