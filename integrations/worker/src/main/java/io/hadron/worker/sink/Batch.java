package io.hadron.worker.sink;

import io.hadron.client.Message;
import java.util.List;

/**
 * The messages of one write.
 *
 * @param failures the number of failed writes so far
 * @param firstFailureNanos only set after a failure
 */
record Batch(List<Held> held, int failures, long firstFailureNanos) {
    Batch failed(long nowNanos) {
        return new Batch(held, failures + 1, failures == 0 ? nowNanos : firstFailureNanos);
    }

    List<Batch> halves() {
        int middle = held.size() / 2;
        return List.of(part(0, middle), part(middle, held.size()));
    }

    private Batch part(int from, int to) {
        return new Batch(List.copyOf(held.subList(from, to)), failures, firstFailureNanos);
    }

    List<Message> messages() {
        return held.size() == 1
                ? List.of(first().message())
                : held.stream().map(Held::message).toList();
    }

    Held first() {
        return held.getFirst();
    }
}
