package io.hadron.cli.cluster;

import io.hadron.cli.output.Progress;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.NodeMode;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.time.Duration;

/** Drains a node and waits until it is empty, or until the other nodes cannot take more from it. */
final class Draining {
    /** What clients notice when leaders move. */
    static final String MOVED_LEADERS =
            "Where a leader moves, open transactions may be rolled back, and running tasks and messages lose an attempt.";

    private static final long PAUSE_MS = 200;

    /** After this time without a copy or a move, the drain ends unless a new plan has moves. */
    private static final Duration AT_REST = Duration.ofSeconds(5);

    private final Session session;
    private final String id;

    Draining(Session session, String id) {
        this.session = session;
        this.id = id;
    }

    /** Drains the node. Returns its final state. */
    ClusterStatus.Node run(Duration timeout) throws InterruptedException {
        session.admin().nodeMode(id, NodeMode.DRAINING);
        ClusterStatus.Node now = Nodes.find(session, id);
        long total = now.replicas() + (long) now.leaders();
        long begun = System.nanoTime();
        long moved = begun;
        long left = total;
        Reminder reminder = new Reminder(session);
        try (Progress progress =
                new Progress(
                        session.env().err(),
                        session.env().terminals().err(),
                        "draining node " + id,
                        total)) {
            while (left > 0) {
                ClusterStatus status = session.admin().status();
                now = Nodes.find(status, id);
                long time = System.nanoTime();
                long before = left;
                left = now.replicas() + (long) now.leaders();
                if (left != before || isCopying(status)) {
                    moved = time;
                }
                String state = now.replicas() + " replicas, " + now.leaders() + " leaders left";
                progress.at(total - left, state);
                reminder.waitingWithoutBar("Draining node " + id + ": " + state);
                if (now.leaders() == 0 && time - moved > AT_REST.toNanos()) {
                    // The cluster controller may pause just as long between two plans.
                    if (session.admin().rebalance() == 0) {
                        return now;
                    }
                    moved = time;
                }
                if (time - begun > timeout.toNanos()) {
                    throw late(now, timeout);
                }
                Thread.sleep(PAUSE_MS);
            }
        }
        return now;
    }

    private static boolean isCopying(ClusterStatus status) {
        return status.nodes().stream()
                .anyMatch(node -> node.state().equals("up") && node.learners() > 0);
    }

    private OperationFailure late(ClusterStatus.Node now, Duration timeout) {
        return new OperationFailure(
                FailureKind.UNAVAILABLE,
                "node "
                        + id
                        + " still has "
                        + now.replicas()
                        + " replicas and leads "
                        + now.leaders()
                        + " control groups after "
                        + timeout.toSeconds()
                        + " s",
                "draining continues; wait longer with --timeout, or cancel it: hadron node"
                        + " uncordon "
                        + id);
    }
}
