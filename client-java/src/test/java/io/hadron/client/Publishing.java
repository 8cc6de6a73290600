package io.hadron.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** Publishes numbered records, and examines their receipts. */
final class Publishing {
    private Publishing() {}

    static PublisherOptions within(Duration timeout) {
        return PublisherOptions.defaults().withDeliveryTimeout(timeout);
    }

    static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    static List<CompletableFuture<Receipt>> publish(Publisher to, int from, int until) {
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        for (int i = from; i < until; i++) {
            receipts.add(to.publishAsync(Event.record(null, Integer.toString(i))));
        }
        return receipts;
    }

    static void assertOffsets(List<CompletableFuture<Receipt>> receipts, long first) {
        for (int i = 0; i < receipts.size(); i++) {
            assertThat(receipts.get(i).join().offset()).isEqualTo(first + i);
        }
    }

    static HadronException failureOf(CompletableFuture<Receipt> receipt)
            throws InterruptedException {
        try {
            receipt.get();
            throw new AssertionError("it was published");
        } catch (ExecutionException e) {
            return (HadronException) e.getCause();
        }
    }
}
