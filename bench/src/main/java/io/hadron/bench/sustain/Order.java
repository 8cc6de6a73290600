package io.hadron.bench.sustain;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.hadron.bench.load.AckMode;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.PayloadKind;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A line of input for a {@link FlowProcess}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(Order.Open.class),
    @JsonSubTypes.Type(Order.Send.class),
    @JsonSubTypes.Type(Order.CatchUp.class),
    @JsonSubTypes.Type(Order.Consume.class),
    @JsonSubTypes.Type(Order.Close.class)
})
public sealed interface Order {
    String stream();

    /**
     * Creates a stream with three replicas, and connects its clients.
     *
     * @param url a URL of Hadron, or else the addresses for Kafka's client
     * @param retainedBytes retention of each partition; 0 = none
     */
    record Open(
            String stream,
            String url,
            Shape shape,
            int partitions,
            int retainedBytes,
            Map<String, String> topicConfig)
            implements Order {
        LoadSpec spec() {
            boolean bulk = shape.isBulk();
            return new LoadSpec(
                    new LoadSpec.Target(url, stream, partitions, 3, topicConfig),
                    new LoadSpec.Work(
                            1,
                            shape == Shape.SMALL ? 100 : 1 << 10,
                            PayloadKind.RANDOM,
                            0,
                            Flow.PATIENCE,
                            0,
                            shape == Shape.SINGLE),
                    new LoadSpec.Batching(
                            // Kafka's producer reserves a whole batch for each partition.
                            shape == Shape.KEYED ? 16 << 10 : 64 << 10,
                            Duration.ofMillis(shape == Shape.SINGLE ? 0 : 5),
                            // At full speed, a larger buffer is only a longer queue.
                            bulk ? 8 << 20 : 64 << 20,
                            "none",
                            // A short turn must not gain from a replica that falls behind.
                            bulk ? "all" : "majority"),
                    new LoadSpec.Consumption(
                            shape == Shape.SHARED ? AckMode.EACH : AckMode.BATCH,
                            stream,
                            12_000,
                            500));
        }
    }

    /** Runs a turn. */
    record Send(String stream, Turn turn) implements Order {}

    /** Runs a turn until a reader has read all of the stream {@code backlog}. */
    record CatchUp(String stream, Turn turn, String backlog) implements Order {}

    /** Lets new groups consume all of the stream, one after the other, for about this long. */
    record Consume(String stream, double seconds) implements Order {}

    /** Checks the stream, and disconnects. */
    record Close(String stream) implements Order {}

    /**
     * The line of output for an order.
     *
     * @param readRate records a second of the reader that caught up
     * @param failure empty = none
     */
    record Answer(@Nullable Slice slice, double readRate, String failure) {}
}
