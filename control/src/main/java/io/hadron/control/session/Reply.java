package io.hadron.control.session;

import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.function.Consumer;

/**
 * Receives the answer to one request, or its failure. Called once, on any thread; must not block.
 */
public interface Reply<T> {

    /** Answers with a value and record batches. Takes over one reference of each batch. */
    void answer(T value, List<Payload> batches);

    default void answer(T value) {
        answer(value, List.of());
    }

    void fail(Failure failure);

    /** Returns a reply that passes the value on and drops any batches. */
    static <T> Reply<T> of(Consumer<T> answered, Consumer<Failure> failed) {
        return new Reply<>() {
            @Override
            public void answer(T value, List<Payload> batches) {
                batches.forEach(Payload::release);
                answered.accept(value);
            }

            @Override
            public void fail(Failure failure) {
                failed.accept(failure);
            }
        };
    }
}
