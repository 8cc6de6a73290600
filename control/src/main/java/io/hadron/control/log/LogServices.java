package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Services that the logs of all groups of a node share. Thread-safe. */
public final class LogServices {
    /** Memory for entries that are read from disk before a replica asks for them. */
    private static final long AHEAD_BYTES = 32L << 20;

    private final LogHost host;
    private final TermReports reports;
    private final LogReader reader;
    private final PeerPort peers;
    private final DiskReads catchUp;
    private final ArrivalRoom arrivals;
    private final AheadRoom ahead = new AheadRoom(AHEAD_BYTES);
    private final StateCopies copies;
    private final Remakes remakes = new Remakes();
    private final Runnable flush;
    private final HeldAcks held;
    private final ProgressPace pace = new ProgressPace();
    private final Map<Shard, RestlessLogs> restless = new ConcurrentHashMap<>();

    /**
     * @param catchUp threads that read from disk for other replicas
     * @param arrivals limits the memory for entries that other nodes send
     */
    public LogServices(
            LogHost host,
            TermReports reports,
            LogReader reader,
            PeerPort peers,
            DiskReads catchUp,
            ArrivalRoom arrivals) {
        this.host = host;
        this.copies = new StateCopies(host.sizes().heapBytes());
        this.reports = reports;
        this.reader = reader;
        this.peers = peers;
        this.catchUp = catchUp;
        this.arrivals = arrivals;
        this.flush = peers::flush;
        this.held = new HeldAcks(peers);
    }

    public NodeId self() {
        return host.node();
    }

    /**
     * The cluster's {@link FeatureLevel}. It may rise between two calls: call this once for all
     * decisions that must agree.
     */
    public int featureLevel() {
        return host.featureLevel().getAsInt();
    }

    LogHost host() {
        return host;
    }

    public LogReader reader() {
        return reader;
    }

    /** Platform threads for disk reads that a client waits for. */
    public Executor diskReads() {
        return reader.threads();
    }

    public PeerPort peers() {
        return peers;
    }

    StateCopies copies() {
        return copies;
    }

    Remakes remakes() {
        return remakes;
    }

    DiskReads catchUp() {
        return catchUp;
    }

    AheadRoom ahead() {
        return ahead;
    }

    ArrivalRoom arrivals() {
        return arrivals;
    }

    /** Flushes the messages that a turn of a shard has sent. */
    Runnable flush() {
        return flush;
    }

    public ProgressPace pace() {
        return pace;
    }

    HeldAcks held() {
        return held;
    }

    TermReports reports() {
        return reports;
    }

    RestlessLogs restless(Shard shard) {
        return restless.computeIfAbsent(shard, RestlessLogs::new);
    }
}
