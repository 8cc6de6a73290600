package io.hadron.simulation.client;

import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.history.Observation;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Outcome;
import io.hadron.history.Span;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.MemberLink;
import io.hadron.simulation.broker.MemberLink.Arrival;
import io.hadron.simulation.broker.MemberLink.Verified;
import io.hadron.simulation.controller.SimGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A consumer in a group. Acks most messages, nacks or rejects some, forgets a few, and disconnects
 * now and then.
 */
public final class SimMember {

    private static final int SETTLE_TIMEOUT_MS = 1_000;
    private static final int NACK_DELAY_MS = 150;
    private static final int SLOW_MS = 1_500;
    private static final int SILENCE_MS = 3_000;
    private static final int BULK_CREDIT = 600;

    private final Surroundings surroundings;
    private final SimGroup group;
    private final AtomicLong ids;
    private final boolean reports;
    private @Nullable Connection connection;
    private boolean behaving;

    /**
     * @param reports whether the member reports each message that it passes to its application
     */
    public SimMember(Surroundings surroundings, SimGroup group, AtomicLong ids, boolean reports) {
        this.reports = reports;
        this.surroundings = surroundings;
        this.group = group;
        this.ids = ids;
        surroundings.after(surroundings.dice().between(0, 100), this::work);
    }

    /** From now on, acks every message and keeps its connection. */
    public void behave() {
        behaving = true;
    }

    private void work() {
        Connection now = connection;
        if (now != null && (now.isStale() || surroundings.rests())) {
            surroundings.locate();
            now.close();
        } else if (now != null && !behaving && surroundings.dice().chance(0.03)) {
            now.close();
        }
        if (connection == null) {
            if (surroundings.process() == null) {
                surroundings.locate();
            }
            surroundings.call(this::connect);
        }
        surroundings.after(surroundings.dice().between(50, 300), this::work);
    }

    private void connect(Broker broker) {
        if (connection == null) {
            connection = new Connection(broker);
        }
    }

    /** One connection, with the messages received over it. */
    private final class Connection implements MemberLink.Client {

        private final MemberLink link;
        private long heardMs = surroundings.now();
        private boolean over;

        /**
         * For each ack that the leader has taken and not confirmed, the action that records its
         * confirmation.
         */
        private final List<Runnable> unconfirmed = new ArrayList<>();

        private Connection(Broker broker) {
            var member =
                    new MemberLink.Registration(
                            group.id(), group.ackTimeoutMs(), ids.incrementAndGet(), reports);
            if (group.isBulk() && surroundings.dice().chance(0.6)) {
                member =
                        new MemberLink.Registration(
                                member.group(),
                                member.ackTimeoutMs(),
                                member.number(),
                                reports,
                                BULK_CREDIT);
            }
            this.link = MemberLink.open(broker, member, this, surroundings.dice());
        }

        /** Whether another process leads by now, or the connection has been silent for too long. */
        private boolean isStale() {
            return !link.isTo(surroundings.process()) || surroundings.now() - heardMs > SILENCE_MS;
        }

        private void close() {
            link.cut();
            forget();
        }

        private void forget() {
            over = true;
            if (connection == this) {
                connection = null;
            }
        }

        @Override
        public void joined() {
            heardMs = surroundings.now();
        }

        @Override
        public void ended() {
            forget();
            surroundings.locate();
        }

        @Override
        public void pushed(DeliveryToken token, boolean again, List<Arrival> messages) {
            heardMs = surroundings.now();
            if (again
                    && messages.size() > ConsumerLimits.LEAST_RESERVED
                    && messages.getLast().attempt() == 1) {
                reached(GroupSituation.WIDE_RESERVATION_DOUBTED);
            }
            for (Arrival message : messages) {
                surroundings.after(
                        surroundings.dice().between(0, 40),
                        () -> {
                            if (reports) {
                                take(token, again, message);
                            } else {
                                handle(token, message);
                            }
                        });
            }
        }

        private Observation.Message name(Arrival message) {
            return new Observation.Message(
                    group.id().toString(), MemberLink.PARTITION, message.offset());
        }

        /**
         * Reports that a message is about to be passed to the application. If the message may have
         * been delivered before, waits for the confirmation.
         */
        private void take(DeliveryToken token, boolean again, Arrival message) {
            if (over) {
                return; // the client's buffer was lost with the connection
            }
            surroundings.history().add(new Observation.Taken(name(message)));
            if (!again) {
                link.settle(token, message.offset(), Verdict.TAKE, 0, answer -> {});
                surroundings.history().add(new Observation.BegunUnconfirmed(name(message)));
                begin(token, message);
                return;
            }
            link.settle(
                    token,
                    message.offset(),
                    Verdict.TAKE_DURABLY,
                    0,
                    answer -> {
                        heardMs = surroundings.now();
                        if (answer == Verified.DONE) {
                            begin(token, message);
                        }
                    });
        }

        /**
         * Passes the message to the application. Some applications are so slow that the message is
         * delivered to another member in the meantime.
         */
        private void begin(DeliveryToken token, Arrival message) {
            surroundings.history().add(new Observation.Begun(name(message)));
            boolean slow = !behaving && surroundings.dice().chance(group.isBulk() ? 0.002 : 0.2);
            surroundings.after(
                    slow ? surroundings.dice().between(0, SLOW_MS) : 0,
                    () -> handle(token, message));
        }

        private void handle(DeliveryToken token, Arrival message) {
            int roll =
                    behaving || (group.isBulk() && surroundings.dice().chance(0.99))
                            ? 100
                            : surroundings.dice().between(1, 100);
            if (roll <= 4) {
                link.grant(1); // forgotten: the message is delivered again after the ack timeout
            } else if (roll <= 16) {
                settle(token, message, Verdict.NACK, SettleKind.NACK);
            } else if (roll <= 20) {
                settle(token, message, Verdict.REJECT, SettleKind.REJECT);
            } else if (surroundings.dice().chance(group.isBulk() ? 0.995 : 0.5)) {
                ackUnawaited(token, message);
            } else {
                settle(token, message, Verdict.ACK, SettleKind.ACK);
            }
        }

        /**
         * The outcome is unknown until a later, awaited settlement of this connection is confirmed.
         */
        private void ackUnawaited(DeliveryToken token, Arrival message) {
            long start = surroundings.now();
            record(token, message, SettleKind.ACK, 0, start, Outcome.INFO);
            link.ackUnawaited(
                    token,
                    message.offset(),
                    answer -> {
                        heardMs = surroundings.now();
                        if (answer == Verified.DONE) {
                            unconfirmed.add(() ->
                                    record(token, message, SettleKind.ACK, 0, start, Outcome.OK));
                        }
                    });
        }

        private void reached(GroupSituation situation) {
            surroundings.history().add(new Observation.Reached(situation.name()));
        }

        private void settle(
                DeliveryToken token, Arrival message, Verdict verdict, SettleKind kind) {
            long start = surroundings.now();
            boolean[] known = {false};
            int delayMs = verdict == Verdict.NACK ? NACK_DELAY_MS : 0;
            List<Runnable> earlier = List.copyOf(unconfirmed);
            unconfirmed.clear();
            link.settle(
                    token,
                    message.offset(),
                    verdict,
                    delayMs,
                    answer -> {
                        heardMs = surroundings.now();
                        if (answer == Verified.DONE && !earlier.isEmpty()) {
                            earlier.forEach(Runnable::run);
                            reached(GroupSituation.ACKS_CONFIRMED_LATER);
                        }
                        if (!known[0]) {
                            known[0] = true;
                            Outcome outcome = answer == Verified.DONE ? Outcome.OK : Outcome.FAIL;
                            record(token, message, kind, delayMs, start, outcome);
                        }
                    });
            surroundings.after(
                    SETTLE_TIMEOUT_MS,
                    () -> {
                        if (!known[0]) {
                            known[0] = true;
                            record(token, message, kind, delayMs, start, Outcome.INFO);
                        }
                    });
        }

        private void record(
                DeliveryToken token,
                Arrival message,
                SettleKind kind,
                int delayMs,
                long start,
                Outcome outcome) {
            surroundings
                    .history()
                    .add(
                            new Settled(
                                    name(message),
                                    MemberLink.name(token),
                                    kind,
                                    delayMs,
                                    new Span(start, surroundings.now()),
                                    outcome));
        }
    }
}
