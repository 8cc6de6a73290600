package io.hadron.server.node;

import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the code for commands to the cluster controller, with commands that change nothing.
 * Partitions wait for such commands while their leader changes. The first ones take 30 to 100 ms,
 * later ones 10 to 20 ms, once the code is compiled. A node that has just started soon gets
 * leaders.
 *
 * <p>The run that records the launcher's start cache sends more commands, and changes the
 * controller's leader: the cache keeps the profiles for the compiler.
 */
final class ControllerDrill {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerDrill.class);

    /** Set by the launcher for a cluster whose first node is recorded. */
    private static final boolean RECORDED = System.getProperty("hadron.dev.record") != null;

    private static final int COMMANDS = Integer.getInteger("hadron.dev.drill-commands", 250);
    private static final int RECORDED_COMMANDS = 1_500;
    private static final int RECORDED_PER_LEADER = 500;

    private final NodeId self;
    private final ClusterController controller;

    private ControllerDrill(NodeId self, ClusterController controller) {
        this.self = self;
        this.controller = controller;
    }

    /** Begins in the background. Does nothing on a single node, which never changes leaders. */
    static void begin(NodeId self, ClusterController controller) {
        ControllerDrill drill = new ControllerDrill(self, controller);
        if (RECORDED) {
            Thread.ofVirtual().name("controller-drill").start(drill::record);
        } else if (controller.current().nodes().size() > 1) {
            Thread.ofVirtual().name("controller-drill").start(drill::practise);
        }
    }

    private boolean send() {
        return controller
                        .submit(new ReportEstablished(self, List.of()))
                        .toCompletableFuture()
                        .join()
                instanceof SubmitResult.Done;
    }

    /** Pauses half of the time, since the node serves clients. */
    private void practise() {
        try {
            long begun = System.nanoTime();
            long last = 0;
            for (int i = 0; i < COMMANDS; i++) {
                long asked = System.nanoTime();
                if (!send()) {
                    return; // the controller is not available: stop the drill
                }
                last = System.nanoTime() - asked;
                TimeUnit.NANOSECONDS.sleep(last);
            }
            LOG.debug(
                    "warmed up with {} commands in {} ms, the last one took {} us",
                    COMMANDS,
                    (System.nanoTime() - begun) / 1_000_000,
                    last / 1_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void record() {
        int done = 0;
        for (int i = 1; i <= RECORDED_COMMANDS; i++) {
            done += send() ? 1 : 0;
            if (i % RECORDED_PER_LEADER == 0 && controller.isLeader()) {
                var _ = controller.yieldLeadership().toCompletableFuture().join();
            }
        }
        LOG.info("the cluster controller took {} commands of {}", done, RECORDED_COMMANDS);
    }
}
