package io.hadron.client.internal.consume;

import io.hadron.client.Handler;
import io.hadron.client.Outcome;
import io.hadron.client.internal.transaction.HandlerScope;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes one message to a handler, and settles it by the outcome. */
final class SingleTurn implements Turn {
    private static final long LONGEST_PAUSE_MS = 2_000;

    private final GroupConsumer consumer;
    private final Handler handler;
    private final AtomicBoolean toldFull = new AtomicBoolean();

    SingleTurn(GroupConsumer consumer, Handler handler) {
        this.consumer = consumer;
        this.handler = handler;
    }

    @Override
    public boolean take(HandlerScope scope, Consumer<Object> begins) {
        GroupDelivery delivery = consumer.poll(POLL);
        if (delivery == null) {
            return false;
        }
        delivery.handlerBegins();
        begins.accept(delivery);
        handle(delivery, scope);
        delivery.handlerEnded();
        return true;
    }

    private void handle(GroupDelivery delivery, HandlerScope scope) {
        try {
            settle(delivery, outcomeOf(delivery, scope));
        } catch (Throwable e) { // continue with the next message after any failure
            delivery.fail(Turn.reason(e));
            Turn.failed(consumer, delivery, e);
        }
    }

    /** Calls the handler, and again while the broker has no room for its transaction. */
    private @Nullable Outcome outcomeOf(GroupDelivery delivery, HandlerScope scope)
            throws Exception {
        for (long pauseMs = 50; ; pauseMs = Math.min(LONGEST_PAUSE_MS, 2 * pauseMs)) {
            try {
                Outcome outcome = call(delivery, scope);
                if (outcome instanceof Outcome.Reject || !waitsForRoom(delivery)) {
                    return outcome;
                }
            } catch (RuntimeException e) {
                if (!waitsForRoom(delivery)) {
                    throw e;
                }
            }
            delivery.extend(Duration.ZERO);
            Thread.sleep(pauseMs);
            delivery.forgetFailure();
        }
    }

    private @Nullable Outcome call(GroupDelivery delivery, HandlerScope scope) throws Exception {
        Outcome outcome = null;
        try {
            outcome = handler.handle(delivery);
            return outcome;
        } finally {
            scope.end(List.of(delivery), outcome == null);
        }
    }

    private boolean waitsForRoom(GroupDelivery delivery) {
        boolean waits =
                !consumer.isStopping()
                        && !delivery.isSettled()
                        && delivery.lackedRoom()
                        && !delivery.push().isStale();
        if (waits && toldFull.compareAndSet(false, true)) {
            consumer.lane()
                    .notices()
                    .tell(
                            "handlers of group "
                                    + consumer.group()
                                    + " wait, because too many transactions are open. Lower maxInFlight or parallelism.");
        }
        return waits;
    }

    private void settle(GroupDelivery delivery, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Ack) {
            delivery.ack();
        } else if (outcome instanceof Outcome.RetryLater later && later.isLater()) {
            delivery.later(later.delay());
        } else if (outcome instanceof Outcome.RetryLater later) {
            delivery.nack(later.delay());
        } else if (outcome instanceof Outcome.Reject rejected) {
            delivery.reject(rejected.reason());
        } else {
            delivery.fail("the handler returned null");
            consumer.reports()
                    .report(
                            "handling " + delivery,
                            new NullPointerException("the handler returned null"));
        }
    }
}
