package io.hadron.raft.host;

import io.hadron.raft.ControllerConfig;
import io.hadron.raft.transport.PromptRpcType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * The settings of Ratis. By default, Ratis keeps its data in /tmp, takes no snapshots, and never
 * shortens the log.
 */
public final class RaftSettings {
    /** Largest message with entries, and largest entry of the log. */
    private static final int APPEND_BYTES = 4 << 20;

    /** Room for Ratis's own fields in an entry with a command. */
    private static final int ENTRY_OVERHEAD = 4 << 10;

    /** Largest encoded command. */
    public static final int MAX_COMMAND_BYTES = APPEND_BYTES - ENTRY_OVERHEAD;

    /** Largest number of commands that wait for an answer. */
    public static final int MAX_PENDING = 4_096;

    /** These threads wait only for a lock, and one of them for a transfer of the leadership. */
    private static final int SERVER_THREADS = 4;

    private static final long ALONE_MS = 50;
    private static final long STAGING_MS = 10_000;
    private static final long NEVER_MS = TimeUnit.DAYS.toMillis(100_000);

    /**
     * Size of a file of the log. Ratis drops only whole files, and keeps the latest ones on the
     * heap, where small entries take about ten times their size. Tests reduce this value.
     */
    static volatile long segmentBytes = Long.getLong("hadron.dev.raft-file-bytes", 256 << 10);

    /** Pauses between attempts to reach a follower, each with its number of attempts. */
    private static final String RECONNECT =
            "MultipleLinearRandomRetry,20ms,20,100ms,100,300ms,1000000";

    private RaftSettings() {}

    /**
     * Builds the settings.
     *
     * @param alone whether no other voter is known, so the first election can start at once
     */
    static RaftProperties of(ControllerConfig config, Path raftDir, boolean alone) {
        RaftProperties p = new RaftProperties();
        RaftConfigKeys.Rpc.setType(p, new PromptRpcType());
        RaftServerConfigKeys.setStorageDir(p, List.of(raftDir.toFile()));
        RaftServerConfigKeys.setStorageFreeSpaceMin(p, SizeInBytes.valueOf("64MB"));
        setTimes(p, config.timing().electionTimeout(), alone);
        setLog(p);
        setSnapshots(p, config.timing());
        setNetwork(p, config);
        // By default, a burst of reads starts a thread for each.
        RaftServerConfigKeys.ThreadPool.setServerCached(p, false);
        RaftServerConfigKeys.ThreadPool.setServerSize(p, SERVER_THREADS);
        return p;
    }

    private static void setTimes(RaftProperties p, Duration electionTimeout, boolean alone) {
        long ms = Math.max(20, electionTimeout.toMillis());
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, ms(ms));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, ms(ms + ms / 2));
        long first = alone ? Math.min(ms, ALONE_MS) : ms;
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, ms(first));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, ms(first + first / 2));
        RaftServerConfigKeys.Rpc.setRequestTimeout(p, ms(3_000));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(p, ms(30_000));
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(p, ms(10_000));
        RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, ms(3_000));
        // A starting process is slow, and after this timeout a new member must start again.
        RaftServerConfigKeys.setStagingTimeout(p, ms(STAGING_MS));
        // Never shut down after a pause of the process: the node steps down, finds the leader, and
        // continues.
        RaftServerConfigKeys.setCloseThreshold(p, ms(NEVER_MS));
        RaftServerConfigKeys.Read.setOption(p, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Read.setTimeout(p, ms(5_000));
        // Each attempt has a new call id, so this cache only takes heap. Only time bounds it.
        RaftServerConfigKeys.RetryCache.setExpiryTime(p, ms(10_000));
    }

    private static void setLog(RaftProperties p) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(segmentBytes));
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf(segmentBytes));
        RaftServerConfigKeys.Log.setCorruptionPolicy(
                p, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(p, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(p, false);
        // Off, because Ratis 3.3 chains appends from two streams in the wrong order. The check then
        // fails, and so do all later appends to this process.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf(APPEND_BYTES));
        RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf(APPEND_BYTES + 8));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, RECONNECT);
        RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf("16MB"));
        RaftServerConfigKeys.Write.setElementLimit(p, MAX_PENDING);
    }

    private static void setSnapshots(RaftProperties p, ControllerConfig.Timing timing) {
        // The state machine keeps the state in a store. A snapshot only syncs that store.
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, false);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(p, timing.entriesKept());
        RaftServerConfigKeys.Log.setPurgeGap(p, (int) Math.min(1_024, timing.snapshotEvery()));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(p, timing.snapshotEvery());
    }

    private static void setNetwork(RaftProperties p, ControllerConfig config) {
        // Must exceed the largest append, or the follower refuses that append forever.
        GrpcConfigKeys.setMessageSizeMax(p, SizeInBytes.valueOf("8MB"));
        RaftClientConfigKeys.Rpc.setRequestTimeout(p, ms(3_000));
        GrpcConfigKeys.Server.setHost(p, config.listen().host());
        GrpcConfigKeys.Server.setPort(p, config.listen().port());
    }

    private static TimeDuration ms(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }
}
