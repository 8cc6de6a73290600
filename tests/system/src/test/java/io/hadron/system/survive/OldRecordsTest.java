package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that do not look at timestamps themselves lose nothing without a word. */
@Timeout(120)
@Tag("slow")
class OldRecordsTest {
    private static final long SECONDS = 1_766_419_200L;

    @TempDir private Path data;

    private static byte[] batch(long timestamp) {
        return Wire.bytes(BatchBuilder.single(timestamp, null, new byte[] {1}, List.of()));
    }

    private static ProduceRequest to(Wire wire, String stream) throws Exception {
        MetadataResponse known =
                wire.ask(
                        MetadataResponse.parser(),
                        Method.METADATA,
                        MetadataRequest.newBuilder().addStreams(stream).build());
        return Wire.produce(known.getStreams(0).getPartitions(0).getGroup());
    }

    @Test
    void whatRetentionWouldDeleteByMistakeIsRefused() throws Exception {
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url());
                Wire wire = new Wire(node.port())) {
            Streams.apply(
                    client,
                    "{kind: Stream, metadata: {name: hour}, spec: {retention: {time: 1h}}}\n---\n"
                            + "{kind: Stream, metadata: {name: all}}");
            client.publisher("hour").close(); // waits until it is led
            client.publisher("all").close();
            ProduceRequest old = to(wire, "default/hour");
            Failure refusal = wire.refusal(Method.PRODUCE, old, batch(SECONDS));
            assertThat(Wire.code(refusal)).isEqualTo(ErrorCode.INVALID_BATCH);
            assertThat(refusal.getMessage()).contains("2025-12-22T16:00:00Z in seconds");
            refusal =
                    wire.refusal(
                            Method.PRODUCE,
                            old.toBuilder().setPartitions(-1).build(),
                            batch(SECONDS));
            assertThat(Wire.code(refusal)).isEqualTo(ErrorCode.INVALID_TIMESTAMP);
            // Truly old events are the caller's business, and so is a stream that keeps all.
            long offset =
                    wire.ask(
                                    ProduceResponse.parser(),
                                    Method.PRODUCE,
                                    old,
                                    batch(1_000_000_000_000L))
                            .getBaseOffset();
            assertThat(offset).isNotNegative();
            offset =
                    wire.ask(
                                    ProduceResponse.parser(),
                                    Method.PRODUCE,
                                    to(wire, "default/all"),
                                    batch(SECONDS))
                            .getBaseOffset();
            assertThat(offset).isNotNegative();
        }
    }
}
