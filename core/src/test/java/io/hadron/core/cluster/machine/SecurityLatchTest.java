package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.AccessScene.NOW;
import static io.hadron.core.cluster.machine.AccessScene.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand.ReportSecurityMode;
import io.hadron.core.cluster.AccessCommand.UndoRequired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SecurityMode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecurityLatchTest {
    private final AccessScene cluster = new AccessScene(2);

    @Test
    void closesWhenAllRunningProcessesRequireIt() {
        cluster.run(report(1, 1, SecurityMode.REQUIRED));
        cluster.start(1, 2);
        cluster.run(report(2, 1, SecurityMode.REQUIRED));
        assertThat(required()).as("the new process has not reported").isFalse();
        cluster.refuses(report(1, 1, SecurityMode.REQUIRED), ProblemCode.FOREIGN_NODE);
        cluster.run(report(1, 2, SecurityMode.REQUIRED));
        assertThat(required()).isTrue();
        cluster.refuses(report(2, 2, SecurityMode.MIXED), ProblemCode.WEAKER_SECURITY);
    }

    @Test
    void anUndoHoldsUntilANodeWasWeaker() {
        UndoRequired undo = closeAndUndo();
        cluster.ignores(report(1, 1, SecurityMode.REQUIRED));
        cluster.run(report(2, 2, SecurityMode.REQUIRED), report(1, 2, SecurityMode.MIXED));
        assertThat(required()).isFalse();
        cluster.run(report(1, 3, SecurityMode.REQUIRED));
        assertThat(required()).isTrue();
        cluster.refuses(undo, ProblemCode.STATE_CHANGED);
    }

    @Test
    void anUnusedUndoEndsWhenAllHaveRestarted() {
        cluster.ignores(closeAndUndo());
        cluster.run(report(1, 2, SecurityMode.REQUIRED));
        assertThat(required()).isFalse();
        cluster.run(report(2, 2, SecurityMode.REQUIRED));
        assertThat(required()).isTrue();
    }

    @Test
    void closesWhenTheLastWeakerNodeIsRemoved() {
        cluster.run(
                report(1, 1, SecurityMode.REQUIRED),
                report(2, 1, SecurityMode.MIXED),
                new MetadataCommand.RemoveNode(new NodeId(2), true, "", NOW));
        assertThat(required()).isTrue();
        assertThat(cluster.access().securityMode(new NodeId(2))).isNull();
    }

    @Test
    void aForcedRecoveryKeepsLatchAndTokensAndHasCallersCheckedAgain() {
        cluster.run(
                report(1, 1, SecurityMode.REQUIRED),
                report(2, 1, SecurityMode.REQUIRED),
                token("ci", 1, 0));
        long id = cluster.access().token("ci").id();
        cluster.run(
                new MetadataCommand.ForceController(
                        new NodeId(1), List.of(new NodeId(2)), "", NOW));
        assertThat(required()).isTrue();
        assertThat(cluster.access().version()).isEqualTo(cluster.scene.state.version());
        cluster.run(cluster.revoke("", "ci"), token("ci", 2, 0));
        assertThat(cluster.access().token("ci").id()).isGreaterThan(id + ControllerLoss.IDS);
    }

    private UndoRequired closeAndUndo() {
        cluster.run(report(1, 1, SecurityMode.REQUIRED), report(2, 1, SecurityMode.REQUIRED));
        var undo = new UndoRequired(cluster.access().requiredVersion());
        cluster.run(undo);
        return undo;
    }

    private boolean required() {
        return cluster.scene.reloaded().access().required();
    }

    private static ReportSecurityMode report(int node, long session, SecurityMode mode) {
        return new ReportSecurityMode(new NodeId(node), session, mode);
    }
}
