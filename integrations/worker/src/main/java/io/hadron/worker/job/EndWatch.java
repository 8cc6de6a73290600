package io.hadron.worker.job;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.core.model.Owned;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.JobEnd;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a job's stream {@code seen}, and interrupts its turns at the end. The turns keep their
 * leases until their code returns, since the next job with the same lock waits for that.
 */
final class EndWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EndWatch.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final JobStreams streams;
    private final Thread follower;
    private final Set<Thread> turns = new HashSet<>();
    private volatile boolean ended;
    private volatile boolean closed;

    EndWatch(JobStreams streams) {
        this.streams = streams;
        follower = Thread.ofVirtual().name("job-end-" + streams.job().name()).start(this::follow);
    }

    /**
     * Runs a turn. Throws instead of returning if the job has ended, so that the turn has no
     * effect.
     */
    void whileOpen(Turn.Action turn) throws Exception {
        enter();
        try {
            turn.run();
        } finally {
            leave();
        }
        requireOpen();
    }

    private synchronized void enter() {
        requireOpen();
        turns.add(Thread.currentThread());
    }

    private synchronized void leave() {
        turns.remove(Thread.currentThread());
        if (ended) {
            Thread.interrupted(); // the ack must still be sent
        }
    }

    void requireOpen() {
        if (ended) {
            throw new CancellationException("The job has ended.");
        }
    }

    /** Asks the cluster, since the follower may be behind. */
    void refresh() {
        if (!ended && streams.marks().end() != null) {
            end();
        }
    }

    boolean hasEnded() {
        return ended;
    }

    synchronized boolean hasEndedAndIsIdle() {
        return ended && turns.isEmpty();
    }

    synchronized void end() {
        if (!ended) {
            ended = true;
            turns.forEach(Thread::interrupt);
        }
    }

    private void follow() {
        while (!closed && !ended) {
            try (Reader seen = streams.client().reader(streams.job().owned(Owned.SEEN)).open()) {
                while (!closed && !ended) {
                    Message mark = seen.poll(Duration.ofMinutes(1));
                    if (mark != null && JobEnd.ID.equals(mark.id())) {
                        end();
                    }
                }
            } catch (HadronException.Closed e) {
                return;
            } catch (RuntimeException e) {
                // Only the record is an end: a node that lags may not know the stream yet.
                LOG.debug("Cannot follow the end of job {}", streams.job().name(), e);
                if (!closed) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        follower.interrupt();
    }
}
