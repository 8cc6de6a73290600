package io.hadron.operations.pipeline;

import io.hadron.client.HadronException;

/** A program has said that its work is done, but its outputs are malformed. */
public final class UnusableResult extends IllegalArgumentException {
    UnusableResult(RuntimeException cause) {
        super(
                cause instanceof HadronException known
                        ? known.fault().message()
                        : cause.getMessage(),
                cause);
    }
}
