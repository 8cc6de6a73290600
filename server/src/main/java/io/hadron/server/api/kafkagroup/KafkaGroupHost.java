package io.hadron.server.api.kafkagroup;

import io.hadron.control.node.Partitions;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.KafkaGroupPage;
import io.hadron.proto.wire.KafkaLag;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaPosition;
import io.hadron.proto.wire.KafkaStreamPositions;
import io.hadron.server.api.Api;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.metrics.GroupLag;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node, as the coordinator of Kafka's groups sees it. Thread-safe. */
public final class KafkaGroupHost {
    private static final long SCRAPE_MS = 1_000;
    private static final long END_PATIENCE_MS = 2_000;

    private final KafkaGroupNodes nodes;
    final KafkaGroupAnswers answers;
    private final Api.Node node;
    private final Supplier<MetadataView> metadata;
    private final Partitions partitions;

    KafkaGroupHost(NodeParts parts) {
        this.node = parts.node();
        this.metadata = parts.metadata();
        this.partitions = parts.lookup().partitions();
        this.nodes = new KafkaGroupNodes(node, parts.lookup());
        this.answers = new KafkaGroupAnswers(nodes, metadata, parts.fresh());
    }

    public static KafkaGroupHost of(Api api) {
        return KafkaGroupOperations.TABLE.handlersOf(api);
    }

    /**
     * Whether a group {@code kafka:ID} exists that the caller may view. Blocks, and throws if its
     * coordinator does not answer.
     */
    public static boolean shows(ApiConnection connection, String id)
            throws RequestFailure, InterruptedException {
        return new Catalog(connection).allows(KafkaGroupNeeds.view(id))
                && KafkaGroupOperations.TABLE.handlersOf(connection).answers.exists(id);
    }

    public KafkaGroupNodes nodes() {
        return nodes;
    }

    /** Lets operators and metrics reach the coordinator. */
    public void attach(KafkaGroupDesk desk) {
        nodes.desk = desk;
    }

    /**
     * Whether this node is to coordinate a partition. A node that is cut off from the other
     * replicas may have a successor, and must not keep members or report offsets.
     */
    public boolean leads(int index) {
        ControlGroup group = KafkaGroupStream.partition(metadata.get(), index);
        if (group == null || !group.leader().equals(node.self())) {
            return false;
        }
        List<NodeId> missing = node.cluster().missing();
        return missing.isEmpty()
                || 2 * group.replicas().stream().filter(missing::contains).count()
                        < group.replicas().size();
    }

    /** Returns a partition of the groups' stream if it serves on this node. */
    public @Nullable StreamController serving(int index) {
        ControlGroup group = KafkaGroupStream.partition(metadata.get(), index);
        StreamController partition =
                group == null ? null : partitions.partition(group.id().value());
        return partition != null && partition.isServing() ? partition : null;
    }

    /**
     * Asks the leaders where their partitions ended before a term, in the order of the map. Blocks.
     */
    public List<KafkaLag> endsBefore(Map<ControlGroup, Long> terms) {
        KafkaLagRound round = new KafkaLagRound(metadata.get());
        List<KafkaPosition.Builder> ends =
                terms.entrySet().stream()
                        .map(each -> round.addEnd(each.getKey(), each.getValue()))
                        .toList();
        round.ask(nodes, END_PATIENCE_MS);
        return ends.stream().map(KafkaPosition.Builder::getLag).toList();
    }

    /** Returns the lag of the groups that this node coordinates, by stream. Blocks. */
    public List<GroupLag> lags() {
        if (nodes.desk == null) {
            return List.of();
        }
        KafkaGroupPage.Builder all = KafkaGroupPage.newBuilder();
        do {
            KafkaGroupPage page =
                    nodes.ask(
                                    node.self(),
                                    KafkaNodeRequest.newBuilder()
                                            .setListFrom(all.getNext())
                                            .build(),
                                    SCRAPE_MS)
                            .join()
                            .getPage();
            all.addAllGroups(page.getGroupsList()).setNext(page.getNext());
        } while (all.getNext() != 0);
        KafkaLagRound round = new KafkaLagRound(metadata.get());
        all.getGroupsBuilderList().forEach(round::add);
        round.ask(nodes, SCRAPE_MS, 0);
        return all.getGroupsList().stream()
                .flatMap(group ->
                        group.getStreamsList().stream()
                                .flatMap(stream -> sum(group.getId(), stream)))
                .toList();
    }

    /** A partial lag is left out, since it would look like the whole. */
    private static Stream<GroupLag> sum(String id, KafkaStreamPositions positions) {
        List<KafkaLag> parts =
                positions.getPartitionsList().stream().map(KafkaPosition::getLag).toList();
        if (parts.stream().anyMatch(part -> !part.getProblem().isEmpty())) {
            return Stream.empty();
        }
        KafkaGroupName name = new KafkaGroupName(id);
        return Stream.of(
                new GroupLag(
                        name.namespace(),
                        name.toString(),
                        name.relative(positions.getStream()),
                        parts.stream().mapToLong(KafkaLag::getRecords).sum(),
                        parts.stream().mapToLong(KafkaLag::getAgeMs).reduce(0, GroupLag::older)));
    }
}
