package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.internal.cluster.Backoff;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.Subscribed;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one partition subscribed. The unsettled messages of a lost session go back to the group.
 * Runs on the event loop.
 */
final class DeliveryChannel extends PartitionChannel<DeliverySession> {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");

    private static final Duration REPORT_PAUSE = Duration.ofSeconds(15);

    private final GroupConsumer owner;
    private final int credit;
    private final Backoff backoff;
    private long nextReportNanos = System.nanoTime();

    DeliveryChannel(GroupConsumer owner, StreamName stream, int partition, int credit) {
        super(owner, stream, partition);
        this.owner = owner;
        this.credit = credit;
        this.backoff = owner.lane().backoff();
    }

    Inbox inbox() {
        return owner.inbox();
    }

    Reports reports() {
        return owner.reports();
    }

    Transactions transactions() {
        return owner.transactions();
    }

    private Lane lane() {
        return owner.lane();
    }

    void refuseOnClientThread(String call) {
        lane().refuseOnClientThread(call);
    }

    /** Runs an action after a pause that suits the error. */
    void later(HadronException error, Runnable action) {
        lane().later(backoff.nextMs(error.fault().retryAfter()), action);
    }

    @Override
    public void found(Route route) {
        if (needsLeader()) {
            subscribe(route);
        }
    }

    private void subscribe(Route route) {
        DeliverySession next = new DeliverySession(this, route.connection(), credit);
        PullBuffer<Message> pulls = owner.pulls();
        SubscribeRequest request =
                SubscribeRequest.newBuilder()
                        .setGroup(route.group())
                        .setConsumerGroup(owner.group())
                        .setCredit(credit)
                        .setMember(owner.member())
                        .setReportsTakes(true)
                        .setKnowsAsides(true)
                        .setKnowsWaits(true)
                        .setTakesRuns(owner.takesRuns())
                        .setIsolates(owner.isolates())
                        .setPullBytes(pulls == null ? 0 : pulls.largestBytes())
                        .build();
        Greeting greeting =
                frame -> {
                    Subscribed answer = frame.header(Subscribed.parser());
                    next.subscribed(route.group(), answer);
                    if (pulls != null) {
                        next.pullInto(pulls, answer.getPulls());
                    }
                };
        open(route, Method.SUBSCRIBE, request, next, greeting, this::notOpened);
    }

    @Override
    void opened() {
        backoff.reset();
        owner.subscribed();
    }

    @Override
    boolean survives(HadronException loss) {
        String what = "lost the channel of " + source().stream() + "/" + source().partition();
        boolean corrupt = loss.code() == ErrorCode.CORRUPT_BATCH;
        if (loss.retryable()) {
            // The leader has changed or its node is gone: normal, unless it lasts.
            LOG.debug("{}: {}", what, loss.fault().message());
        } else if (corrupt) {
            reports().report(what, loss);
        }
        return loss.retryable() || corrupt;
    }

    /** A handler has no caller who could subscribe again when a file of the tier is put back. */
    @Override
    boolean outlasts(HadronException error) {
        if (error.why() != FailureCause.TIER_DAMAGED || !owner.hasHandler()) {
            return false;
        }
        if (System.nanoTime() - nextReportNanos >= 0) {
            nextReportNanos = System.nanoTime() + REPORT_PAUSE.toNanos();
            reports().report("consuming " + source().stream() + "/" + source().partition(), error);
        }
        return true;
    }

    /** Sends the waiting settlements, then runs the action. */
    void whenSettled(Runnable action) {
        DeliverySession current = session();
        if (current == null) {
            action.run();
        } else {
            current.whenSettled(action);
        }
    }

    /** Leaves the group on this partition. */
    void close(Duration timeout, Runnable done) {
        stop().ifPresentOrElse(last -> last.close(timeout, done), done);
    }
}
