package io.hadron.server.quota;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.wire.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The unpaid publishes of one connection, and the answers that wait for them. Thread-safe. */
final class Publishes {
    /** Beyond this debt, delayed answers have not helped, and the socket waits. */
    private static final int PAUSE_SECONDS = 5;

    /** Beyond this debt the client is asked to wait, early enough to keep its socket open. */
    private static final int HOLD_SECONDS = 3;

    /** Well below the timeouts of clients, whatever the size of a record. */
    private static final long LONGEST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(PAUSE_SECONDS);

    /** The answers to questions carry records, on the heap. */
    private static final long MAX_ANSWER_BYTES = 8L << 20;

    private final ConnectionQuota connection;
    private final Deque<Charge> unpaid = new ArrayDeque<>(0);
    private final Deque<Answer> answers = new ArrayDeque<>(0);
    private long unpaidBytes;
    private long answerBytes;
    private int unpaidOutputs;

    private record Charge(Account account, long mark, long bytes, boolean output) {}

    private record Answer(Charge charge, long latestNanos, long bytes, Runnable send) {}

    Publishes(ConnectionQuota connection) {
        this.connection = connection;
    }

    /** Charges a request, and returns a reply that waits until the charge is paid. */
    <A> Reply<A> pace(Account account, long bytes, Reply<A> reply) {
        Charge charge = charge(account, bytes, false);
        if (!connection.delaysAnswers) {
            return reply;
        }
        long latest = connection.quotas.nanos.getAsLong() + LONGEST_DELAY_NANOS;
        return new Reply<>() {
            @Override
            public void answer(A value, List<Payload> batches) {
                add(
                        new Answer(
                                charge,
                                latest,
                                Gate.bytesOf(batches),
                                () -> reply.answer(value, batches)));
            }

            @Override
            public void fail(Failure failure) {
                add(new Answer(charge, latest, 0, () -> reply.fail(failure)));
            }
        };
    }

    /** Results are never stopped, so those in a row share one entry. */
    synchronized void chargeOutputs(Account account, long bytes) {
        Charge before = unpaid.peekLast();
        Charge charge = charge(account, bytes, true);
        if (before != null && before.output && charge.equals(unpaid.peekLast())) {
            unpaid.removeLast();
            unpaid.removeLast();
            unpaid.add(new Charge(account, charge.mark, before.bytes + bytes, true));
            unpaidOutputs--;
        }
    }

    private synchronized Charge charge(Account account, long bytes, boolean output) {
        Charge charge = new Charge(account, account.publish.charge(bytes), bytes, output);
        if (!isPaid(charge)) {
            unpaid.add(charge);
            unpaidBytes += bytes;
            unpaidOutputs += output ? 1 : 0;
            connection.publishWaits();
        }
        return charge;
    }

    private boolean isPaid(Charge charge) {
        return !charge.account.equals(connection.publishing())
                || charge.account.publish.isPaid(charge.mark);
    }

    /** No answer overtakes another, so receipts keep the order of their records. */
    private synchronized void add(Answer answer) {
        answers.add(answer);
        answerBytes += answer.bytes;
        settle();
    }

    /** Sends the answers that are due. Returns true if a charge is still unpaid. */
    synchronized boolean settle() {
        while (!unpaid.isEmpty() && isPaid(unpaid.element())) {
            Charge paid = unpaid.remove();
            unpaidBytes -= paid.bytes;
            unpaidOutputs -= paid.output ? 1 : 0;
        }
        long now = connection.quotas.nanos.getAsLong();
        while (!answers.isEmpty()
                && (answerBytes > MAX_ANSWER_BYTES
                        || isPaid(answers.element().charge)
                        || now - answers.element().latestNanos >= 0)) {
            Answer due = answers.remove();
            answerBytes -= due.bytes;
            due.send.run();
        }
        return !unpaid.isEmpty();
    }

    synchronized boolean owesOutputs() {
        Account account = connection.publishing();
        return unpaidOutputs > 0 || (account != null && account.hasAbandonedDebt());
    }

    boolean mustPause() {
        return exceeds(PAUSE_SECONDS, 1);
    }

    boolean shouldHold() {
        return exceeds(HOLD_SECONDS, 0.5);
    }

    /**
     * A connection with a small part of the debt is spared, since its acks would wait too. A debt
     * of closed connections spares none, or each new connection would bring free bytes.
     */
    private synchronized boolean exceeds(int debtSeconds, double ownSeconds) {
        Account account = connection.publishing();
        return account != null
                && account.publish.owesMoreThan(debtSeconds)
                && (unpaidBytes >= ownSeconds * account.publish.rate()
                        || account.hasAbandonedDebt());
    }

    synchronized void abandon() {
        Charge last = unpaid.peekLast();
        if (last != null) {
            last.account.abandon(last.mark);
        }
    }
}
