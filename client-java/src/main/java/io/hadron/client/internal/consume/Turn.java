package io.hadron.client.internal.consume;

import io.hadron.client.internal.transaction.HandlerScope;
import java.time.Duration;
import java.util.function.Consumer;

/** One poll of a subscription's thread, and the call of the handler. Any thread. */
interface Turn {
    Duration POLL = Duration.ofMinutes(10);

    /**
     * Returns false if the poll found nothing.
     *
     * @param begins hears of the work before the handler gets it
     */
    boolean take(HandlerScope scope, Consumer<Object> begins);

    /** Describes a failure and its causes for a dead letter. */
    static String reason(Throwable failure) {
        try {
            String text = failure.toString();
            Throwable cause = failure.getCause();
            // Causes may form a ring.
            for (int i = 0; cause != null && i < 4; i++, cause = cause.getCause()) {
                text += text.contains(cause.toString()) ? "" : "; caused by " + cause;
            }
            return text;
        } catch (RuntimeException e) { // the message must still be settled
            return failure.getClass().getName();
        }
    }

    /** Reports a handler's failure, after its messages are settled. */
    static void failed(GroupConsumer consumer, Object work, Throwable failure) {
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        consumer.reports().report("handling " + work, failure);
        if (failure instanceof VirtualMachineError && !(failure instanceof StackOverflowError)) {
            // After an OutOfMemoryError, other threads may be broken too, so end the subscription.
            consumer.fail(failure);
        }
    }
}
