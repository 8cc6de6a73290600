package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.state.AccessEntry.SessionEntry;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.TokenInfo;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sweeps expired sessions and tokens out of the metadata. Nodes refuse them by their own clocks, so
 * a sweep only frees room.
 */
public final class Expiry {
    /** An expired token stays this long, so that its user learns why it is refused. */
    private static final long TOKEN_GRACE_MS = Duration.ofDays(30).toMillis();

    /** Covers the differences between the clocks of nodes. */
    private static final long SHORT_GRACE_MS = Duration.ofHours(1).toMillis();

    private final MetadataEditor editor;

    Expiry(MetadataEditor editor) {
        this.editor = editor;
    }

    /** Returns true if a sweep would remove something. Reads all tokens and sessions. */
    public static boolean isDue(MetadataView view, long nowMs) {
        return sessions(view, nowMs).findAny().isPresent()
                || tokens(view, nowMs).findAny().isPresent();
    }

    MetadataOutcome apply(SweepExpired command) {
        MetadataState state = editor.state();
        // Sessions come first: none outlasts its token, so none is left without one.
        List<SessionInfo> sessions =
                sessions(state, command.timeMs()).limit(MetadataCommand.STEP).toList();
        List<TokenInfo> tokens =
                tokens(state, command.timeMs())
                        .limit((long) MetadataCommand.STEP - sessions.size())
                        .toList();
        if (sessions.isEmpty() && tokens.isEmpty()) {
            return AccessEdits.repeated(editor);
        }
        sessions.forEach(session -> editor.remove(new SessionEntry(session)));
        tokens.forEach(token -> editor.remove(new TokenEntry(token)));
        if (!tokens.isEmpty()) {
            List<AppliedChange> changes =
                    tokens.stream()
                            .map(token ->
                                    new AppliedChange(
                                            token.ref(), ChangeAction.DELETE, token.id(), 0))
                            .toList();
            new RequestMemory(state, editor).remember("", 0, changes, command.timeMs());
        }
        // A node whose clock is far behind may still serve one of them.
        editor.rightsChanged();
        return AccessEdits.done(editor);
    }

    private static Stream<SessionInfo> sessions(MetadataView view, long nowMs) {
        return view.access().sessions().stream()
                .filter(session -> session.isExpired(nowMs - SHORT_GRACE_MS));
    }

    private static Stream<TokenInfo> tokens(MetadataView view, long nowMs) {
        boolean crowded = AccessLimits.fill(view) > 0.5;
        long before = nowMs - (crowded ? SHORT_GRACE_MS : TOKEN_GRACE_MS);
        return view.access().tokens().stream().filter(token -> token.isExpired(before));
    }
}
