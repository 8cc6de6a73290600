package io.hadron.raft.transport;

import java.lang.reflect.Field;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/**
 * Makes a Ratis leader wait for a majority before each linearizable read.
 *
 * <p>Ratis remembers the commit index of the last confirmed read, and answers further reads at that
 * index alone. A leader that is cut off commits nothing, so it would answer with its old state
 * until it steps down, even if another leader has committed changes by then.
 *
 * <p>Uses private fields of the Ratis version in the build, like {@link LeaderParts}.
 */
final class ConfirmedReads {
    private static final Field HEARTBEATS = field("LeaderStateImpl", "readIndexHeartbeats");
    private static final Field CONFIRMED = field("ReadIndexHeartbeats", "ackedCommitIndex");

    private ConfirmedReads() {}

    static void require(LeaderState leader) {
        RaftLogIndex none =
                new RaftLogIndex("confirmed", RaftLog.INVALID_LOG_INDEX) {
                    @Override
                    public long get() {
                        return RaftLog.INVALID_LOG_INDEX;
                    }
                };
        try {
            CONFIRMED.set(HEARTBEATS.get(leader), none);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("changing Ratis: " + e, e);
        }
    }

    private static Field field(String owner, String name) {
        try {
            Field field =
                    Class.forName("org.apache.ratis.server.impl." + owner).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis is not the one in the build", e);
        }
    }
}
