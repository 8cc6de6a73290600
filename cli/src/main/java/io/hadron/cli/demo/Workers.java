package io.hadron.cli.demo;

import io.hadron.client.Delivery;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A consumer group of three workers that compute one table of delays. They recognize messages
 * delivered twice by partition and offset, and count them once. Any thread.
 */
final class Workers implements AutoCloseable {
    static final String LINE_HEADER = "line";
    private static final int COUNT = 3;

    /** With the default, the workers fall behind the publisher while new nodes are still slow. */
    private static final int MAX_IN_FLIGHT = 512;

    private final DemoInput input;
    private final Latencies published;
    private final Latencies endToEnd;
    private final DelayTable table = new DelayTable();
    private final Set<Long> places = ConcurrentHashMap.newKeySet();
    private final BitSet lines;
    private final AtomicLong duplicates = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong[] handled = new AtomicLong[COUNT];
    private final List<Subscription> subscriptions = new ArrayList<>();
    private long twice;

    /**
     * Creates the workers.
     *
     * @param published publish time of each line
     */
    Workers(DemoInput input, Latencies published) {
        this.input = input;
        this.published = published;
        this.endToEnd = new Latencies(input.lines().size());
        this.lines = new BitSet(input.lines().size());
    }

    void start(HadronClient client, String stream, String group) {
        for (int i = 0; i < COUNT; i++) {
            AtomicLong mine = new AtomicLong();
            handled[i] = mine;
            subscriptions.add(
                    client.subscription(stream)
                            .group(group)
                            .member("worker-" + (i + 1))
                            .maxInFlight(MAX_IN_FLIGHT)
                            .onError((what, error) -> errors.incrementAndGet())
                            .handle(delivery -> {
                                mine.incrementAndGet();
                                handle(delivery);
                                return Outcome.ack();
                            }));
        }
    }

    private void handle(Delivery delivery) {
        long place = ((long) delivery.partition() << 48) | delivery.offset();
        if (!places.add(place)) {
            duplicates.incrementAndGet();
            return;
        }
        int line = Integer.parseInt(String.valueOf(delivery.header(LINE_HEADER)));
        synchronized (lines) {
            // The same line at two offsets was published twice.
            twice += lines.get(line) ? 1 : 0;
            lines.set(line);
            endToEnd.end(line, published);
        }
        Double delay = input.lines().get(line).delay();
        table.add(String.valueOf(delivery.keyText()), delay == null ? 0 : delay);
    }

    /** Returns the number of distinct lines processed. */
    int handledLines() {
        synchronized (lines) {
            return lines.cardinality();
        }
    }

    /** Returns how often a line was on the stream more than once. */
    long publishedTwice() {
        synchronized (lines) {
            return twice;
        }
    }

    /** Returns the number of messages delivered again. */
    long duplicates() {
        return duplicates.get();
    }

    List<Long> handledByWorker() {
        return List.of(handled).stream().map(AtomicLong::get).toList();
    }

    DelayTable table() {
        return table;
    }

    Latencies endToEnd() {
        return endToEnd;
    }

    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
    }
}
