package io.hadron.client.internal.consume;

import io.hadron.client.BatchHandler;
import io.hadron.client.internal.transaction.HandlerScope;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Passes a batch to a handler, and settles the messages that the handler has left. */
record BatchTurn(GroupConsumer consumer, int max, Duration fillWait, BatchHandler handler)
        implements Turn {
    @Override
    public boolean take(HandlerScope scope, Consumer<Object> begins) {
        TakenBatch batch = consumer.pollBatch(max, POLL, fillWait);
        if (batch.isEmpty()) {
            return false;
        }
        List<GroupDelivery> messages = batch.messages();
        String work = "the batch that begins with " + messages.get(0);
        begins.accept(work);
        try {
            handler.handle(batch);
            scope.end(messages, false);
            batch.ackAll();
        } catch (Throwable e) { // continue with the next batch after any failure
            scope.end(messages, true);
            String reason = (messages.size() > 1 ? "its batch has failed: " : "") + Turn.reason(e);
            for (GroupDelivery message : messages) {
                message.shared(messages.size() > 1);
                message.fail(reason);
            }
            Turn.failed(consumer, work, e);
        }
        return true;
    }
}
