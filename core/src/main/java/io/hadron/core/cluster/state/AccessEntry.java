package io.hadron.core.cluster.state;

import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;

/** The stored entries of {@link AccessState}. Roles and issuers are stored as objects. */
public sealed interface AccessEntry extends StateEntry {
    record UserEntry(UserInfo user) implements AccessEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.USERS, user.id());
        }
    }

    record TokenEntry(TokenInfo token) implements AccessEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.TOKENS, token.id());
        }
    }

    record SessionEntry(SessionInfo session) implements AccessEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.SESSIONS, session.hash().hex());
        }
    }

    /**
     * The hash of a revoked token or ended session, kept so that a late repetition cannot revive
     * it.
     */
    record RevokedEntry(TokenHash hash, long version, boolean session) implements AccessEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.REVOKED, hash.hex());
        }
    }

    /** The security mode of a process, and the version at which it was reported. */
    record ModeEntry(NodeId node, long session, SecurityMode mode, long version)
            implements AccessEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.SECURITY_MODES, node.value());
        }
    }

    /**
     * The latch that keeps out weaker nodes, and the version at which it last closed or was undone.
     */
    record LatchEntry(boolean required, boolean undone, long version) implements AccessEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.SECURITY_LATCH, "");
        }
    }

    record AccessVersionEntry(long version) implements AccessEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.ACCESS_VERSION, "");
        }
    }
}
