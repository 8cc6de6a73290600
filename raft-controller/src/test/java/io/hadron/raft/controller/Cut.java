package io.hadron.raft.controller;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Keeps from the nodes of this process what leaders and candidates send them. */
final class Cut implements AutoCloseable {
    private static final String APPEND = "RaftServerImpl.appendEntries";
    private static final String APPENDED = "RaftServerImpl.appendEntries.logComplete";
    private static final String VOTE = "RaftServerImpl.requestVote";

    private volatile boolean whenJoint;
    private volatile boolean takeJoint;
    private volatile boolean cut;
    private volatile String alone = "";
    private volatile String taker = "";
    private volatile String electable = "";

    Cut() {
        CodeInjectionForTesting.put(
                APPEND,
                (self, leader, args) -> {
                    boolean joint = hasJointConfiguration((AppendEntriesRequestProto) args[1]);
                    if (whenJoint && joint) {
                        cut = true;
                    }
                    boolean takes = takeJoint || taker.equals(self.toString());
                    return !(takes && joint) && refuse(self);
                });
        // What is refused here is in the log already.
        CodeInjectionForTesting.put(
                APPENDED, (self, leader, args) -> !taker.equals(self.toString()) && refuse(self));
        CodeInjectionForTesting.put(
                VOTE,
                (self, candidate, args) -> {
                    if (!electable.isEmpty() && !electable.equals(candidate.toString())) {
                        throw new IllegalStateException("the test wants another leader");
                    }
                    return refuse(self);
                });
    }

    private static boolean hasJointConfiguration(AppendEntriesRequestProto append) {
        return append.getEntriesList().stream()
                .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() > 0);
    }

    private boolean refuse(Object self) {
        if (cut || alone.equals(self.toString())) {
            throw new IllegalStateException("cut off by the test");
        }
        return false;
    }

    /**
     * Cuts all off when the first configuration comes that counts voters old and new.
     *
     * @param take whether they still take that; the leader does not hear of it
     */
    void whenJoint(boolean take) {
        takeJoint = take;
        whenJoint = true;
    }

    /** The same, but one node takes that configuration, and the leader hears of it. */
    void whenJointIsTakenBy(int node) {
        taker = "n" + node;
        whenJoint = true;
    }

    /** Cuts all off now. */
    void all() {
        cut = true;
    }

    boolean isCut() {
        return cut;
    }

    /** Cuts off one node. */
    void only(int node) {
        alone = "n" + node;
    }

    /** Keeps votes from all other candidates, also after {@link #mend}. */
    void electOnly(int node) {
        electable = "n" + node;
    }

    void mend() {
        whenJoint = false;
        takeJoint = false;
        taker = "";
        cut = false;
        alone = "";
    }

    @Override
    public void close() {
        CodeInjectionForTesting.remove(APPEND);
        CodeInjectionForTesting.remove(APPENDED);
        CodeInjectionForTesting.remove(VOTE);
    }
}
