package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages to the application, and reports each to the group first, which counts it as an
 * attempt. If a message may have been delivered before, the application waits for the group's
 * answer, so that a message that crashes its consumers is counted every time except perhaps the
 * first. Any thread.
 */
final class Taking {
    /**
     * Shortest wait for the group's answer, even if the poll's time is over. The question counts as
     * an attempt, so the application should get the message before it can close the consumer.
     */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Inbox inbox;
    private final Filling filling;

    Taking(Inbox inbox, Filling filling) {
        this.filling = filling;
        this.inbox = inbox;
    }

    /** Returns the next message; null = none came in time. */
    @Nullable GroupDelivery one(long deadlineNanos) throws InterruptedException {
        while (true) {
            GroupDelivery next = inbox.take(deadlineNanos);
            if (next == null) {
                return null;
            }
            CompletableFuture<Void> permission = next.askPermission();
            if (permission == null) {
                next.push().session().take(next.push(), next.offset(), 1);
                DeliverySession.reportTakes(List.of(next.push().session()));
                return next;
            }
            switch (await(next, permission, answerDeadline(next, deadlineNanos))) {
                case YES -> {
                    return next;
                }
                case NO -> {} // another consumer has the message
                case LATER -> {
                    inbox.putBack(List.of(next));
                    return null;
                }
            }
        }
    }

    /**
     * Waits for the first message, then returns it with other available ones. Empty if none came in
     * time.
     */
    List<GroupDelivery> some(int max, long deadlineNanos, Duration fillWait)
            throws InterruptedException {
        while (true) {
            List<GroupDelivery> found = filling.collect(max, deadlineNanos, fillWait);
            // A session may have ended during the wait.
            List<GroupDelivery> given =
                    ask(found) || !fillWait.isZero() ? permitted(found, deadlineNanos) : found;
            report(given);
            if (found.isEmpty() || !given.isEmpty() || System.nanoTime() - deadlineNanos >= 0) {
                return given;
            }
        }
    }

    /** Waits for the group's answers. No message overtakes an unanswered one of its partition. */
    private List<GroupDelivery> permitted(List<GroupDelivery> found, long deadlineNanos) {
        List<GroupDelivery> given = new ArrayList<>(found.size());
        List<GroupDelivery> later = new ArrayList<>(0);
        Set<DeliverySession> unanswered = new HashSet<>();
        try {
            for (GroupDelivery each : found) {
                DeliverySession session = each.push().session();
                switch (unanswered.contains(session) ? Answer.LATER : answer(each, deadlineNanos)) {
                    case YES -> given.add(each);
                    case NO -> {}
                    case LATER -> {
                        unanswered.add(session);
                        later.add(each);
                    }
                }
            }
        } finally {
            inbox.putBack(later);
        }
        return given;
    }

    private static Answer answer(GroupDelivery message, long deadlineNanos) {
        CompletableFuture<Void> permission = message.permission();
        if (permission != null) {
            return await(message, permission, answerDeadline(message, deadlineNanos));
        }
        if (message.push().isStale()) {
            message.push().session().dropped(message.push());
            return Answer.NO;
        }
        return Answer.YES;
    }

    /**
     * Sends all questions at once, so that they share a request. Returns false if there is none.
     */
    private static boolean ask(List<GroupDelivery> found) {
        boolean asked = false;
        int next = 0;
        while (next < found.size()) {
            if (found.get(next).askPermission() == null) {
                next += runLength(found, next);
            } else {
                asked = true;
                next++;
            }
        }
        return asked;
    }

    /** Reports the messages that the group was not asked about. */
    private static void report(List<GroupDelivery> given) {
        Set<DeliverySession> sessions = new LinkedHashSet<>();
        int next = 0;
        while (next < given.size()) {
            GroupDelivery first = given.get(next);
            int count = 1;
            if (first.permission() == null) {
                count = runLength(given, next);
                first.push().session().take(first.push(), first.offset(), count);
                sessions.add(first.push().session());
            }
            next += count;
        }
        DeliverySession.reportTakes(sessions);
    }

    /** Counts consecutive messages of one push. One check and one report serve all of them. */
    private static int runLength(List<GroupDelivery> found, int from) {
        GroupDelivery first = found.get(from);
        int count = 1;
        while (from + count < found.size()) {
            GroupDelivery next = found.get(from + count);
            if (next.push() != first.push()
                    || next.offset() != first.offset() + count
                    || next.permission() != null) {
                break;
            }
            count++;
        }
        return count;
    }

    private static long answerDeadline(GroupDelivery asked, long pollDeadlineNanos) {
        long earliest = asked.askedNanos() + ANSWER_NANOS;
        return pollDeadlineNanos - earliest > 0 ? pollDeadlineNanos : earliest;
    }

    private enum Answer {
        YES,
        NO,
        LATER
    }

    private static Answer await(
            GroupDelivery delivery, CompletableFuture<Void> permission, long deadlineNanos) {
        try {
            permission.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
            return Answer.YES;
        } catch (TimeoutException e) {
            return Answer.LATER;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Answer.LATER;
        } catch (ExecutionException e) {
            HadronException error = Calls.errorOf(e);
            if (isOurs(delivery, error)) {
                return Answer.YES;
            }
            delivery.push().session().dropped(delivery.push());
            return Answer.NO;
        }
    }

    /**
     * Returns whether this consumer may still process the message. Only some errors mean that the
     * group has taken it back.
     */
    private static boolean isOurs(GroupDelivery delivery, HadronException error) {
        int code = error.code().number();
        return delivery.push().session().isOpen()
                && code != ErrorCode.STALE_DELIVERY.number()
                && code != ErrorCode.LEADER_CHANGED.number();
    }
}
