package io.hadron.bench.restart;

import io.hadron.client.Acks;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Some partitions of some streams, spread evenly from the first to the last. */
final class UsedPartitions implements AutoCloseable {
    private static final int STREAMS = 10;
    private static final int OF_A_STREAM = 10;

    private final List<Publisher> publishers;

    UsedPartitions(HadronClient client, List<ManyStreams.Stream> streams, Acks acks) {
        PublisherOptions options = PublisherOptions.defaults().withAcks(acks);
        this.publishers =
                spread(STREAMS, streams.size())
                        .mapToObj(i -> client.publisher(streams.get(i).name(), options))
                        .toList();
    }

    /** Returns up to {@code count} indexes below {@code size}, with the first and the last. */
    static IntStream spread(int count, int size) {
        return IntStream.range(0, count).map(i -> i * (size - 1) / (count - 1)).distinct();
    }

    /** Leaders take turns among neighbours, so an even step could miss all leaders of a node. */
    static IntStream ofStream(int partitions) {
        return IntStream.range(0, OF_A_STREAM)
                .map(i -> (i * partitions / OF_A_STREAM / 3 * 3 + i % 3) % partitions)
                .distinct();
    }

    /** Writes a record to each partition. Completes with the {@code nanoTime} of the last ack. */
    CompletableFuture<Long> write() {
        byte[] value = new byte[100];
        List<CompletableFuture<?>> acks = new ArrayList<>();
        for (Publisher publisher : publishers) {
            ofStream(publisher.partitions())
                    .forEach(index ->
                            acks.add(
                                    publisher.publishAsync(
                                            Event.record(null, value).partition(index))));
        }
        return CompletableFuture.allOf(acks.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> System.nanoTime());
    }

    @Override
    public void close() {
        publishers.forEach(Publisher::close);
    }
}
