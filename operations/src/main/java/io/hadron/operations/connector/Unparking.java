package io.hadron.operations.connector;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Transaction;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.model.Owned;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Task;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Empties the stream {@code parked} as a member of its group. One transaction publishes to {@code
 * tasks} and acknowledges, so each message moves once, also if callers race or die.
 */
final class Unparking {
    private static final int WINDOW_BYTES = 16 << 20;
    private static final int MOST_AT_ONCE = 256;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** The order that empties the stream. */
    enum Purpose {
        RETRY,
        RETRY_OUT_OF_ORDER,
        SKIP,
        DISCARD
    }

    private final Call call;
    private final Document connector;
    private final Queues queues;
    private final Purpose purpose;
    private Predicate<Message> staysParked = _ -> false;
    private String doubt = "";
    private long kept;
    private long retried;
    private long discarded;

    Unparking(Call call, Document connector, Purpose purpose) {
        this.call = call;
        this.connector = connector;
        this.purpose = purpose;
        queues = new Queues(call, connector);
    }

    /** Messages that are parked meanwhile stay, or a lasting cause would make this endless. */
    Unparked run() {
        GroupInfo group = queues.group(Owned.PARKED);
        long end = group.partitions().getFirst().offsets().committedEnd();
        String parked = connector.owned(Owned.PARKED);
        // Joining checks the rights, also when nothing is parked.
        try (Consumer member =
                call.client()
                        .subscription(parked)
                        .group(connector.ownedName(Owned.PARKED))
                        .member(purpose.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .maxInFlight(window())
                        .open()) {
            // The window has no room for many records that fit the input only when compressed.
            ClientTools.endBatchesAfter(
                    member, letter -> letter.header(ReservedHeaders.LETTER_COMPRESSED) != null);
            if (group.lag() > 0) {
                checkOrder(group);
                drain(member, end);
                call.admin().trim(parked, 0, end);
            }
        } catch (HadronException e) {
            throw HadronException.of(e.fault().during("unparking, after " + done()), e);
        }
        if (kept > 0) {
            throw outOfOrder();
        }
        return new Unparked(retried, discarded);
    }

    /** A parked record no longer holds its key, so a newer value may have passed it. */
    private void checkOrder(GroupInfo group) {
        if (purpose == Purpose.RETRY
                && connector.owns(Owned.INPUT)
                && connector.spec().keyOrdered()) {
            RetryOrderCheck check = new RetryOrderCheck(call, connector);
            Set<Long> inOrder = check.inOrder(group);
            staysParked =
                    letter -> letter.keyBuffer() != null && !inOrder.contains(letter.offset());
            doubt = check.doubt();
        }
    }

    private OperationFailure outOfOrder() {
        String name = connector.namespace() + "/" + connector.name();
        OperationFailure refusal =
                new OperationFailure(
                        FailureKind.CONFLICT,
                        Plural.of(kept, "record stays", "records stay")
                                + " parked, after "
                                + Figures.count(retried)
                                + " retried, so that no old value replaces a newer one: "
                                + doubt,
                        "to send them anyway, run hadron connector retry "
                                + name
                                + " --out-of-order; to drop them, hadron connector discard "
                                + name
                                + " --yes");
        return retried == 0 ? refusal : refusal.afterEffect();
    }

    private int window() {
        String input = connector.spec().input();
        String origin =
                input == null ? connector.owned(Owned.TASKS) : connector.namespace() + "/" + input;
        int largest = call.admin().metadata(List.of(origin)).getFirst().maxRecordBytes();
        return largest == 0 ? 1 : Math.clamp(WINDOW_BYTES / largest, 1, MOST_AT_ONCE);
    }

    private void drain(Consumer member, long end) {
        Deadline patience = Deadline.after(call.timeout());
        Deadline quiet = Deadline.after(QUIET);
        while (true) {
            List<Delivery> batch =
                    member.pollBatch(MOST_AT_ONCE, POLL).deliveries().stream()
                            .filter(delivery -> delivery.offset() < end)
                            .toList();
            if (!batch.isEmpty()) {
                move(batch);
                patience = Deadline.after(call.timeout());
            } else if (Queues.firstUnfinished(queues.group(Owned.PARKED)) >= end) {
                return;
            } else if (patience.isOver() || Thread.currentThread().isInterrupted()) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        "after "
                                + done()
                                + ", another caller or an open transaction holds the rest",
                        "run the command again; nothing moves twice");
            }
            if (quiet.isOver()) {
                call.say(connector.name() + ": " + done() + " so far.");
                quiet = Deadline.after(QUIET);
            }
        }
    }

    private String done() {
        return Figures.count(retried) + " retried and " + Figures.count(discarded) + " discarded";
    }

    private void move(List<Delivery> batch) {
        List<Delivery> again =
                batch.stream()
                        .filter(message -> purpose != Purpose.DISCARD || !isDispensable(message))
                        .toList();
        try (Transaction transaction = call.client().begin()) {
            for (Message message : again) {
                Owned target = staysParked.test(message) ? Owned.PARKED : Owned.TASKS;
                transaction.publish(connector.owned(target), fresh(message));
            }
            batch.forEach(transaction::ack);
            transaction.commit();
        }
        long stayed = again.stream().filter(staysParked).count();
        kept += stayed;
        retried += again.size() - stayed;
        discarded += batch.size() - again.size();
    }

    /** Without its planner or the task of a shard, a connector would stop in silence. */
    private boolean isDispensable(Message message) {
        if (connector.owns(Owned.INPUT)) {
            return true;
        }
        String kind = TaskRow.taskOf(message).kind();
        boolean files = connector.spec().hasSource("directory") || connector.spec().hasSource("s3");
        return kind.equals("unread") || (files && kind.equals("read"));
    }

    private Event fresh(Message message) {
        Event copy = Event.record(message.key(), message.value());
        if (!connector.owns(Owned.INPUT)) {
            Task task = TaskRow.taskOf(message);
            // A worker parks unread input again if it keeps its error. Only a retry dismisses it.
            boolean stays = purpose == Purpose.SKIP && task.kind().equals("unread");
            return task.kind().isEmpty() || stays ? copy : task.at(task.checkpoint()).event();
        }
        for (RecordHeader header : message.headers()) {
            copy = copy.header(header.key(), header.value());
        }
        return copy.timestamp(message.timestamp());
    }
}
