package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.proto.wire.WatchRequest;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells a client that watches a stream, without being asked again. */
@Timeout(60)
@Tag("slow")
class MetadataWatchTest {
    private static final String STREAM =
            "kind: Stream\nmetadata: {name: %s}\nspec: {partitions: %d}";

    @TempDir private Path data;

    @Test
    void aWatchThatIsClosedAtOnceIsAnsweredAndFreesItsChannel() throws Exception {
        WatchRequest watch = WatchRequest.newBuilder().setStream("default/orders").build();
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(client, STREAM.formatted("orders", 1));
            try (WireClient wire = WireClient.greeted(node.port())) {
                for (int round = 0; round < 20; round++) {
                    wire.send(FrameKind.REQUEST, Method.WATCH_METADATA, 1, watch, new byte[0]);
                    wire.send(FrameKind.CLOSE, null, 1, null, new byte[0]);
                    assertResponse(wire, Method.WATCH_METADATA);
                    assertResponse(wire, Method.CLOSE);
                }
            }
        }
    }

    private static void assertResponse(WireClient wire, Method method) throws Exception {
        WireClient.Frame frame = wire.read();
        while (frame.kind() == FrameKind.PUSH) {
            frame = wire.read();
        }
        assertThat(frame.kind()).isEqualTo(FrameKind.RESPONSE);
        assertThat(Method.of(frame.head().method())).isEqualTo(method);
    }

    @Test
    void whatChangesIsToldAndOnlyThat() throws Exception {
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url());
                Wire wire = new Wire(node.port())) {
            Streams.apply(client, STREAM.formatted("orders", 2));
            MetadataResponse known =
                    wire.ask(
                            MetadataResponse.parser(),
                            Method.WATCH_METADATA,
                            WatchRequest.newBuilder().setStream("default/orders").build());
            assertThat(known.getStreams(0).getPartitionsList())
                    .extracting(PartitionInfo::getIndex)
                    .containsExactly(0, 1);

            Streams.apply(client, STREAM.formatted("others", 3));
            Streams.apply(client, STREAM.formatted("orders", 4));
            Set<Integer> serving = new TreeSet<>();
            while (serving.size() < 2) {
                StreamInfo news = wire.pushed(MetadataResponse.parser()).getStreams(0);
                assertThat(news.getName()).isEqualTo("orders");
                for (PartitionInfo partition : news.getPartitionsList()) {
                    assertThat(partition.getIndex()).isIn(2, 3);
                    if (!partition.getLeader().isEmpty() && !partition.getRecovering()) {
                        serving.add(partition.getIndex());
                    }
                }
            }

            client.admin().delete(List.of(new ObjectRef("Stream", "default", "orders")), true);
            assertThat(wire.pushed(MetadataResponse.parser()).getUnknownList())
                    .containsExactly("default/orders");
        }
    }
}
