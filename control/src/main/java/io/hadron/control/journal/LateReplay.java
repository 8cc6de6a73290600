package io.hadron.control.journal;

import io.hadron.control.log.ReplicaLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a new leader whose machines are far behind. A replica that was away gets its log much
 * faster than it replays it. Shard thread only.
 */
final class LateReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LateReplay.class);

    /** A replica that has kept up needs two checkpoints at most. */
    private static final int CHECKPOINTS = 16;

    private final ReplicaLog log;
    private int waits;

    LateReplay(ReplicaLog log) {
        this.log = log;
    }

    /**
     * The replay has waited for a checkpoint. It asks for another leader at doubling intervals: all
     * may be behind, and the lead may return to this node.
     */
    void waited(long applied) {
        if (log.isServing() && ++waits >= CHECKPOINTS && Integer.bitCount(waits) == 1) {
            LOG.warn(
                    "control group {} must replay {} more records before this node serves its groups and pipelines",
                    log.group(),
                    log.endOffset() - applied);
            if (!log.isAlone()) {
                log.leaveToAnother();
            }
        }
    }

    void caughtUp() {
        waits = 0;
    }
}
