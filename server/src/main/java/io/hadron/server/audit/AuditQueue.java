package io.hadron.server.audit;

import io.hadron.core.model.JsonText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the audit records of a node until they are written. When it is full, the oldest record
 * leaves; a change leaves only for another change. Thread-safe.
 *
 * <p>Until {@link #expectStream}, the queue is small and drops records quietly: nobody has asked
 * for an audit trail.
 */
public final class AuditQueue implements AuditSink {
    private static final Logger LOG = LoggerFactory.getLogger(AuditQueue.class);

    static final int MAX_RECORDS = 10_000;
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_UNASKED_BYTES = 1 << 20;

    /** Longer than a change of leaders takes. */
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Consumer<AuditLine> log;
    private final AuditMerger merger = new AuditMerger(this::add);
    private final String process = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final Deque<Queued> changes = new ArrayDeque<>();
    private final Deque<Queued> others = new ArrayDeque<>();
    private final CompletableFuture<Void> expected = new CompletableFuture<>();
    private List<AuditLine> taken = List.of();
    private Runnable wake = () -> {};
    private boolean closed;
    private long bytes;
    private long lastNumber;
    private long lastPlace;
    private long progressNanos;
    private long logged;
    private long loggedAtLastGap;
    private long dropped;
    private List<AuditLine> unwrittenGaps = List.of();
    private long missingInGaps;

    private record Queued(long place, AuditLine line) {}

    public AuditQueue(InstantSource clock) {
        this(
                clock,
                System::nanoTime,
                line -> LOG.warn("audit record outside _hadron/audit: {}", line.json()));
    }

    /**
     * @param log takes the records that cannot be queued or written; must not block
     */
    public AuditQueue(InstantSource clock, LongSupplier nanoTime, Consumer<AuditLine> log) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.log = log;
    }

    /**
     * From now on no record is dropped. The action runs for each new record, and must not block.
     */
    public synchronized void expectStream(Runnable onRecord) {
        wake = onRecord;
        progressNanos = nanoTime.getAsLong();
        expected.complete(null);
    }

    /** Runs the action once, when an audit trail is asked for. It must not block. */
    void whenExpected(Runnable action) {
        var _ = expected.thenRun(action);
    }

    /** Queues the records that an earlier process has left. */
    synchronized void restore(List<AuditLine> lines) {
        expected.complete(null);
        for (AuditLine line : lines) {
            enqueue(
                    line,
                    line.type() == AuditEvent.Type.CHANGE || line.type() == AuditEvent.Type.GAP);
        }
    }

    /** Queues a gap of unknown size. */
    synchronized void mayHaveLost(String cause) {
        restore(List.of(gap(0, cause)));
    }

    /** Returns all records that the stream may lack, oldest first. */
    synchronized List<AuditLine> unwritten() {
        List<AuditLine> lines = new ArrayList<>(taken);
        // New lines for unchanged gaps would make the node save the queue every second.
        if (missingInGaps != dropped + logged) {
            missingInGaps = dropped + logged;
            unwrittenGaps = gaps();
        }
        lines.addAll(unwrittenGaps);
        Stream.concat(changes.stream(), others.stream())
                .sorted(Comparator.comparingLong(Queued::place))
                .forEach(queued -> lines.add(queued.line()));
        return lines;
    }

    @Override
    public synchronized void record(AuditEvent event) {
        long nanos = nanoTime.getAsLong();
        merger.tick(nanos);
        if (event.hasEffect()) {
            int _ = add(event, clock.millis(), 1, false);
        } else {
            merger.add(event, clock.millis(), nanos);
        }
    }

    /**
     * Hands out the next records, about {@code maxBytes}. Begins with a gap if records are missing.
     * They count as unwritten until {@link #written}.
     */
    public synchronized List<AuditLine> take(int maxBytes) {
        merger.tick(nanoTime.getAsLong());
        List<AuditLine> next = gaps();
        dropped = 0;
        loggedAtLastGap = logged;
        missingInGaps = logged;
        unwrittenGaps = List.of();
        long until = bytes - maxBytes;
        while (size() > 0 && bytes > until) {
            next.add(removeOldest());
        }
        taken = List.copyOf(next);
        return taken;
    }

    /** Forgets the records that were taken. */
    public synchronized void written() {
        taken = List.of();
        progressNanos = nanoTime.getAsLong();
    }

    /** Logs the records that were taken, but cannot be written. */
    public synchronized void putAside() {
        taken.forEach(this::giveUp);
        taken = List.of();
    }

    /** Queues the repetitions that wait for the end of their minute. */
    public synchronized void flushMerged() {
        merger.flush();
    }

    /** Logs the records that were taken but not written, the queued ones, and all later ones. */
    public synchronized void close() {
        merger.flush();
        closed = true;
        putAside();
        while (size() > 0) {
            giveUp(removeOldest());
        }
    }

    public synchronized int size() {
        return changes.size() + others.size();
    }

    /** Returns the number of unwritten records if the stream has taken none for a while, else 0. */
    public synchronized int overdue() {
        return expected.isDone() && nanoTime.getAsLong() - progressNanos > OVERDUE_NANOS
                ? size() + taken.size()
                : 0;
    }

    /** The number of records that went to the log. */
    public synchronized long logged() {
        return logged;
    }

    private int add(AuditEvent event, long timeMs, long count, boolean summary) {
        AuditLine line = line(event, timeMs, count, summary);
        enqueue(line, event.hasEffect());
        return line.bytes();
    }

    private void enqueue(AuditLine line, boolean change) {
        if (size() == 0 && taken.isEmpty()) {
            progressNanos = nanoTime.getAsLong();
        }
        (change ? changes : others).add(new Queued(++lastPlace, line));
        bytes += line.bytes();
        long room = closed ? 0 : expected.isDone() ? MAX_BYTES : MAX_UNASKED_BYTES;
        while (size() > MAX_RECORDS || bytes > room) {
            giveUp(remove(others.isEmpty() ? changes : others));
        }
        wake.run();
    }

    private AuditLine removeOldest() {
        boolean change =
                others.isEmpty()
                        || (!changes.isEmpty()
                                && changes.element().place() < others.element().place());
        return remove(change ? changes : others);
    }

    private AuditLine remove(Deque<Queued> from) {
        AuditLine line = from.remove().line();
        bytes -= line.bytes();
        return line;
    }

    private void giveUp(AuditLine line) {
        if (expected.isDone()) {
            logged++;
            log.accept(line);
        } else {
            dropped++;
        }
    }

    private List<AuditLine> gaps() {
        List<AuditLine> gaps = new ArrayList<>();
        if (dropped > 0) {
            gaps.add(gap(dropped, "older records were dropped before the stream existed"));
        }
        if (logged > loggedAtLastGap) {
            gaps.add(gap(logged - loggedAtLastGap, "the records are in the log of the node"));
        }
        return gaps;
    }

    private AuditLine gap(long count, String cause) {
        return line(AuditEvent.gap(cause), clock.millis(), count, false);
    }

    private AuditLine line(AuditEvent event, long timeMs, long count, boolean summary) {
        JsonText json =
                new JsonText()
                        .put("time", Instant.ofEpochMilli(timeMs).toString())
                        .put("type", event.type().word())
                        .put("caller", event.caller().identity().id())
                        .put("address", event.caller().address())
                        .put("client", summary ? "" : event.caller().name())
                        .put("method", event.method())
                        .putTexts("objects", event.objects())
                        .put("result", event.result())
                        .put("detail", event.detail())
                        .put("count", count);
        if (summary) {
            json.put("summary", true);
        } else {
            String order = Orders.of(event);
            if (!order.isEmpty()) {
                json.put("order", order);
            }
            String person = event.caller().identity().person();
            if (!person.isEmpty()) {
                json.put("person", person);
            }
        }
        String subject = event.objects().isEmpty() ? "" : event.objects().getFirst();
        return new AuditLine(
                process + "-a" + ++lastNumber, timeMs, event.type(), subject, json.toString());
    }
}
