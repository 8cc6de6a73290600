package io.hadron.raft.host;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.AwaitToRun;

/** Uses private fields of the log of the Ratis version in the build, like {@link RaftInside}. */
final class LogInside {
    private static final Field STORAGE = field("storage");
    private static final Field EVICTION = field("cacheEviction");

    private LogInside() {}

    /** Makes the log store the term and the vote in this file. */
    static void useVoteFile(RaftLog log, VoteFile votes) {
        try {
            STORAGE.set(log, new StorageWithVotes((RaftStorage) STORAGE.get(log), votes));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("changing Ratis: " + e, e);
        }
    }

    /**
     * Ends the thread that evicts entries from the log's cache. A closing log would wait for that
     * thread while it holds the lock that the thread needs (RATIS-2719).
     */
    static void endEviction(RaftLog log) {
        try {
            ((AwaitToRun) EVICTION.get(log)).close();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("calling Ratis: " + e, e);
        }
    }

    static Field field(String name) {
        try {
            Field field = SegmentedRaftLog.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this version of Ratis is not the one in the build", e);
        }
    }

    private record StorageWithVotes(RaftStorage storage, VoteFile votes) implements RaftStorage {
        @Override
        public RaftStorageMetadataFile getMetadataFile() {
            return votes;
        }

        @Override
        public void initialize() throws IOException {
            storage.initialize();
        }

        @Override
        public RaftStorageDirectory getStorageDir() {
            return storage.getStorageDir();
        }

        @Override
        public CorruptionPolicy getLogCorruptionPolicy() {
            return storage.getLogCorruptionPolicy();
        }

        @Override
        public void close() throws IOException {
            storage.close();
        }
    }
}
