package io.hadron.bench.restart;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Streams with many partitions in all. Six partitions have one replica, so that no other node can
 * serve them, and the others have three.
 */
public record ManyStreams(int partitions) {
    private static final int OF_A_STREAM = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long POLL_MS = 1_000;

    static final Stream SOLE = new Stream("sole", 6, 1);

    /** One stream. */
    public record Stream(String name, int partitions, int replicas) {
        public String document() {
            return "{kind: Stream, metadata: {namespace: default, name: %s}, spec: {partitions: %d, replicas: %d}}\n"
                    .formatted(name, partitions, replicas);
        }
    }

    public ManyStreams {
        if (partitions < 2 * SOLE.partitions()) {
            throw new IllegalArgumentException(
                    "at least "
                            + 2 * SOLE.partitions()
                            + " partitions are needed, not "
                            + partitions);
        }
    }

    /** The streams with three replicas, in the order of their ids. */
    public List<Stream> replicated() {
        List<Stream> streams = new ArrayList<>();
        for (int left = partitions - SOLE.partitions(); left > 0; left -= OF_A_STREAM) {
            streams.add(
                    new Stream(
                            "many-%03d".formatted(streams.size()), Math.min(left, OF_A_STREAM), 3));
        }
        return streams;
    }

    /** Connects a client that waits as long as the creation may take. */
    public static HadronClient connect(String url) {
        return HadronClient.builder(url).requestTimeout(PATIENCE).connect();
    }

    /** Creates the streams, and waits until all partitions have a leader. */
    public void create(HadronClient client) {
        String documents =
                replicated().stream()
                        .map(stream -> stream.document() + "---\n")
                        .collect(Collectors.joining());
        client.admin().apply(ChangeSet.of("many.yaml", documents + SOLE.document()));
        await("leaders for all partitions", () -> client.admin().status().ready());
    }

    /** Polls each second. */
    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "no " + what + " after " + PATIENCE.toMinutes() + " minutes");
            }
            pause(POLL_MS);
        }
    }

    static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the measurement was interrupted", e);
        }
    }
}
