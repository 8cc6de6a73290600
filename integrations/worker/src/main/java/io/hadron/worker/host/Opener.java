package io.hadron.worker.host;

import io.hadron.worker.context.Scope;
import io.hadron.worker.turn.TaskHandler;

/** Finds the code of a document. It may block. */
@FunctionalInterface
public interface Opener {
    /** The result is closed with the scope. */
    Opened open(Scope scope) throws Exception;

    /** The two ways in which a document runs. */
    sealed interface Opened {}

    record Tasks(TaskHandler handler) implements Opened {}

    /**
     * A service.
     *
     * @param overlaps true if its next version may start while this one drains
     */
    record Serves(Service service, boolean overlaps) implements Opened {
        public Serves(Service service) {
            this(service, false);
        }
    }

    /** This worker lacks the code, which other workers may have. */
    final class Refusal extends RuntimeException {
        public Refusal(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }
}
