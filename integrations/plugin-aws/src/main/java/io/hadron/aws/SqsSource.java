package io.hadron.aws;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.sqs.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/**
 * Receives with {@code parallel} tasks, and deletes after the commit. A FIFO queue holds a group
 * back until that delete, so the group keeps its order.
 */
final class SqsSource implements Source {
    private static final String READER = "reader-";
    private static final byte[] NO_CHECKPOINT = {};

    private final Context context;
    private final Duration poll;
    private final SqsQueue queue;

    /**
     * The receipt handles of each read. Weak, since a read whose turn is lost is never mentioned
     * again.
     */
    private final Map<Next, List<String>> receipts =
            Collections.synchronizedMap(new WeakHashMap<>());

    SqsSource(Context context) {
        this.context = context;
        poll = context.config().duration("poll", Duration.ofSeconds(10));
        queue = new SqsQueue(context);
    }

    @Override
    public void list(Splits found) throws IOException, InterruptedException {
        // A wrong name parks one task instead of all readers.
        var _ = queue.url();
        for (int i = 0; i < context.parallel(); i++) {
            found.add(Split.endless(READER + i));
        }
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out)
            throws IOException, InterruptedException {
        // Only a long poll asks all servers of the queue. It holds a slot, so one reader makes it.
        boolean watches = split.id().equals(READER + 0);
        String url = queue.url();
        List<Message> messages =
                queue.calls
                        .call(() ->
                                queue.client.receiveMessage(receive ->
                                        receive.queueUrl(url)
                                                .maxNumberOfMessages(SqsQueue.BATCH)
                                                .waitTimeSeconds(watches ? 1 : 0)
                                                .messageAttributeNames("All")
                                                .messageSystemAttributeNames(
                                                        MessageSystemAttributeName.ALL)))
                        .messages();
        if (messages.isEmpty()) {
            return Next.again(NO_CHECKPOINT, watches ? poll.dividedBy(10) : poll);
        }
        Next next = Next.again(NO_CHECKPOINT);
        receipts.put(next, emit(messages, out));
        return next;
    }

    /**
     * Returns the handles to delete. A refused message stays in the queue: it would park one reader
     * after another.
     */
    private List<String> emit(List<Message> messages, Emitter out) throws IOException {
        List<String> handles = new ArrayList<>();
        Set<String> emitted = new HashSet<>();
        Set<String> heldGroups = new HashSet<>();
        String problem = "";
        for (Message message : messages) {
            String group = message.attributes().get(MessageSystemAttributeName.MESSAGE_GROUP_ID);
            if (queue.isFifo() && heldGroups.contains(group)) {
                continue;
            }
            try {
                if (!emitted.contains(message.messageId())) {
                    out.emit(event(message, group));
                    emitted.add(message.messageId());
                }
                handles.add(message.receiptHandle());
            } catch (Fatal e) {
                heldGroups.add(group);
                problem =
                        "The message "
                                + message.messageId()
                                + " stays in the queue. "
                                + e.getMessage();
                context.count("refusedMessages", 1);
                context.report(problem);
            }
        }
        if (handles.isEmpty()) {
            throw new IOException(problem);
        }
        return handles;
    }

    private static Event event(Message message, @Nullable String group) {
        Event event = Event.record(group, message.body());
        for (var attribute : new TreeMap<>(message.messageAttributes()).entrySet()) {
            MessageAttributeValue value = attribute.getValue();
            event =
                    value.binaryValue() == null
                            ? event.header(attribute.getKey(), value.stringValue())
                            : event.header(attribute.getKey(), value.binaryValue().asByteArray());
        }
        String sent = message.attributes().get(MessageSystemAttributeName.SENT_TIMESTAMP);
        if (sent != null) {
            event = event.timestamp(Long.parseLong(sent));
        }
        return message.messageAttributes().containsKey("ce_id")
                ? event
                : event.id(message.messageId());
    }

    @Override
    public void committed(Split split, Next next) throws IOException, InterruptedException {
        List<String> handles = receipts.remove(next);
        if (handles == null) {
            return;
        }
        // Entries are numbered, since one answer may hold a message id twice.
        List<DeleteMessageBatchRequestEntry> entries =
                IntStream.range(0, handles.size())
                        .mapToObj(i ->
                                DeleteMessageBatchRequestEntry.builder()
                                        .id(Integer.toString(i))
                                        .receiptHandle(handles.get(i))
                                        .build())
                        .toList();
        String url = queue.url();
        List<BatchResultErrorEntry> failed =
                queue.calls
                        .call(() ->
                                queue.client.deleteMessageBatch(
                                        delete -> delete.queueUrl(url).entries(entries)))
                        .failed();
        if (!failed.isEmpty()) {
            throw new IOException(
                    "SQS has not deleted "
                            + failed.size()
                            + " of the stored messages ("
                            + failed.getFirst().code()
                            + "), and delivers them again. If this lasts, raise the queue's visibility timeout.");
        }
    }

    @Override
    public void close() {
        queue.client.close();
    }
}
