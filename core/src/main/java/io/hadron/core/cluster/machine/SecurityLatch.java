package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AccessCommand.ReportSecurityMode;
import io.hadron.core.cluster.AccessCommand.UndoRequired;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.state.AccessEntry.LatchEntry;
import io.hadron.core.cluster.state.AccessEntry.ModeEntry;
import io.hadron.core.cluster.state.AccessState;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SecurityMode;
import java.util.Collection;
import java.util.List;

/**
 * Keeps the security mode of each member, and refuses weaker modes once all members were in the
 * mode required. So a node that has lost its configuration cannot open the cluster.
 */
final class SecurityLatch {
    private final MetadataEditor editor;

    SecurityLatch(MetadataEditor editor) {
        this.editor = editor;
    }

    MetadataOutcome apply(ReportSecurityMode report) {
        AccessState access = editor.access();
        NodeInfo node = editor.node(report.node());
        if (node == null) {
            return new MetadataOutcome.Rejected(List.of(NodeApplier.unknown(report.node())));
        }
        boolean weaker = report.mode() != SecurityMode.REQUIRED;
        if (weaker && access.required()) {
            return AccessEdits.rejected(
                    ProblemCode.WEAKER_SECURITY,
                    "node "
                            + node.id()
                            + " has security.mode "
                            + report.mode().word()
                            + ", but all members have been in the mode required",
                    "set security.mode to required; to weaken the cluster, first run: hadron cluster secure --undo");
        }
        long reported = access.securitySession(node.id());
        if (report.session() < Math.max(node.session(), reported)) {
            return AccessEdits.rejected(
                    ProblemCode.FOREIGN_NODE,
                    "node " + node.id() + " already has a newer process",
                    "stop this process");
        }
        if (report.session() == reported && report.mode() == access.securityMode(node.id())) {
            return AccessEdits.repeated(editor);
        }
        editor.put(new ModeEntry(node.id(), report.session(), report.mode(), editor.version()));
        if (weaker && access.undone()) {
            editor.put(new LatchEntry(false, false, access.requiredVersion()));
        }
        closeIfAllRequire();
        return AccessEdits.done(editor);
    }

    MetadataOutcome apply(UndoRequired undo) {
        if (!editor.access().required()) {
            return AccessEdits.repeated(editor);
        }
        if (editor.access().requiredVersion() != undo.requiredVersion()) {
            return AccessEdits.rejected(
                    ProblemCode.STATE_CHANGED,
                    "the cluster was secured while the request was on its way",
                    "repeat the command");
        }
        editor.put(new LatchEntry(false, true, editor.version()));
        return AccessEdits.done(editor);
    }

    /** Forgets a removed node. It may have been the last weaker one. */
    void removed(NodeId node) {
        ModeEntry mode = editor.access().mode(node);
        if (mode != null) {
            editor.remove(mode);
        }
        closeIfAllRequire();
    }

    private void closeIfAllRequire() {
        Collection<NodeInfo> nodes = editor.state().nodes();
        if (!editor.access().required()
                && nodes.stream().anyMatch(this::requires)
                && nodes.stream().allMatch(node -> requires(node) || neverRan(node))) {
            editor.put(new LatchEntry(true, false, editor.version()));
        }
    }

    /** A join that was abandoned must not keep the cluster open. */
    private boolean neverRan(NodeInfo node) {
        return node.session() == 0 && editor.access().mode(node.id()) == null;
    }

    /** Reports of earlier processes do not count, nor do reports from before an undo. */
    private boolean requires(NodeInfo node) {
        AccessState access = editor.access();
        ModeEntry report = access.mode(node.id());
        return report != null
                && report.mode() == SecurityMode.REQUIRED
                && report.session() >= node.session()
                && (!access.undone() || report.version() > access.requiredVersion());
    }
}
