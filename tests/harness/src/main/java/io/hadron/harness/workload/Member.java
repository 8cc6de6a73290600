package io.hadron.harness.workload;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.harness.workload.Recorder.Taken;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Outcome;
import io.hadron.history.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A member of the consumer group. It acks most messages at once, holds some for a while, and nacks
 * or rejects a few. Not thread-safe, except {@link #failed}.
 */
final class Member {
    /**
     * Whether to reject messages. Switch it off with {@code -Dhadron.harness.rejects=false} to test
     * without dead letters.
     */
    private static final boolean REJECTS =
            !"false".equals(System.getProperty("hadron.harness.rejects"));

    private static final int MOST_HELD = 9;
    private static final Duration SHORT_DELAY = Duration.ofMillis(300);

    /** A delay longer than a leader change and the checker's tolerance. */
    private static final Duration LONG_DELAY = Duration.ofSeconds(8);

    /**
     * Tolerance for the rounding of delays to milliseconds and for small differences between the
     * nodes' clocks.
     */
    private static final Duration DRIFT = Duration.ofMillis(50);

    /** Start of the client's message when the group refuses a settlement. */
    static final String REFUSED = "the group refused it";

    private record Held(Taken taken, long until) {}

    private record Nack(Taken taken, Duration delay, Span span) {}

    private final String name;
    private final Recorder recorder;
    private final Random random;
    private final long holdNanos;
    private final Deque<Held> held = new ArrayDeque<>();

    /** Nacks that may still fail, by the text with which the client would report the failure. */
    private final Map<String, Nack> nacks = new HashMap<>();

    Member(String name, Recorder recorder, Random random, Duration hold) {
        this.name = name;
        this.recorder = recorder;
        this.random = random;
        this.holdNanos = hold.toNanos();
    }

    /** Handles a new message. */
    void take(Delivery delivery) {
        Taken taken = recorder.taken(delivery, name);
        int dice = random.nextInt(200);
        if (dice == 0 && REJECTS) {
            reject(taken);
        } else if (dice < 4) {
            nack(taken, SHORT_DELAY);
        } else if (dice == 4) {
            nack(taken, LONG_DELAY);
        } else if (dice < 15 && held.size() < MOST_HELD) {
            hold(taken);
        } else {
            recorder.delivered(taken, false);
            long start = Recorder.now();
            var _ =
                    delivery.ackAsync()
                            .whenComplete((done, error) ->
                                    settled(
                                            taken,
                                            start,
                                            error == null ? Outcome.OK : Outcome.INFO));
        }
    }

    private void settled(Taken taken, long start, Outcome outcome) {
        recorder.settled(taken, SettleKind.ACK, 0, new Span(start, Recorder.now()), outcome);
    }

    private void reject(Taken taken) {
        recorder.delivered(taken, false);
        long start = Recorder.now();
        taken.delivery().reject("unlucky");
        recorder.settled(
                taken, SettleKind.REJECT, 0, new Span(start, Recorder.now()), Outcome.INFO);
    }

    void hold(Taken taken) {
        held.add(new Held(taken, System.nanoTime() + holdNanos));
    }

    /**
     * Acks the messages that were held long enough.
     *
     * @param all whether to ack all held messages
     */
    void letGo(boolean all) {
        while (!held.isEmpty() && (all || held.getFirst().until() < System.nanoTime())) {
            Taken taken = held.removeFirst().taken();
            long start = Recorder.now();
            var _ =
                    taken.delivery()
                            .ackAsync()
                            .whenComplete((done, error) -> letGo(taken, start, error));
        }
    }

    /**
     * Records the result of acking a held message. If the ack succeeded or the group refused it,
     * the member is recorded as holding the message all the time, and the checker judges the
     * result. Otherwise the connection was lost, and the group was free to give the message to
     * another member.
     */
    private void letGo(Taken taken, long start, @Nullable Throwable error) {
        boolean refused =
                error instanceof HadronException known
                        && known.fault().message().startsWith(REFUSED);
        recorder.delivered(taken, error != null && !refused);
        settled(taken, start, error == null ? Outcome.OK : refused ? Outcome.FAIL : Outcome.INFO);
    }

    /**
     * Nacks a message. The client does not confirm nacks, but it reports those that fail. So a nack
     * without a report counts as successful when the consumer is closed.
     */
    void nack(Taken taken, Duration delay) {
        recorder.delivered(taken, false);
        Delivery delivery = taken.delivery();
        String ifFailed =
                "settling %s/%d/%d"
                        .formatted(delivery.stream(), delivery.partition(), delivery.offset());
        synchronized (nacks) {
            // If the message has returned to this member, the previous nack was successful.
            settled(nacks.remove(ifFailed), Outcome.OK);
            long start = Recorder.now();
            nacks.put(ifFailed, new Nack(taken, delay, new Span(start, start)));
        }
        delivery.nack(delay);
    }

    private void settled(@Nullable Nack nack, Outcome outcome) {
        if (nack != null) {
            long micros = nack.delay().minus(DRIFT).toNanos() / 1_000;
            recorder.settled(nack.taken(), SettleKind.NACK, micros, nack.span(), outcome);
        }
    }

    /** Called when the client reports a failure. */
    void failed(String what, Throwable error) {
        synchronized (nacks) {
            settled(nacks.remove(what), Outcome.INFO);
        }
    }

    /** Called when the consumer is closed. */
    void closed() {
        synchronized (nacks) {
            nacks.values().forEach(nack -> settled(nack, Outcome.OK));
            nacks.clear();
        }
    }
}
