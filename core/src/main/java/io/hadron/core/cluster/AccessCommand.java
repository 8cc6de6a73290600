package io.hadron.core.cluster;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.AccessText;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import java.util.List;

/**
 * The commands on users, access tokens, sessions and security modes, from feature level 8 on. A
 * repetition changes nothing, even if other commands came in between: it is recognized by its hash
 * or request id, or by the id that its sender saw. Times are milliseconds since 1970 on the
 * sender's clock.
 */
public sealed interface AccessCommand extends MetadataCommand {
    @Override
    default LevelNeed levelNeed() {
        return LevelNeed.ofCommand("roles, users and tokens need", FeatureLevel.ACCESS);
    }

    /**
     * Creates a token. An expired token of the same name is replaced.
     *
     * @param expiresMs 0 = never
     */
    record CreateToken(
            String name,
            TokenHash hash,
            List<String> roles,
            String createdBy,
            long expiresMs,
            long timeMs,
            ScramVerifier verifier)
            implements AccessCommand {

        public CreateToken {
            name = AccessText.name(name);
            roles = AccessText.roles(roles);
            createdBy = AccessText.caller(createdBy);
        }
    }

    /**
     * Ends a lockout: creates the token {@code admin} in place of the present one, beyond any
     * limit.
     */
    record ReplaceAdminToken(TokenHash hash, String createdBy, long timeMs, ScramVerifier verifier)
            implements AccessCommand {
        public ReplaceAdminToken(TokenHash hash, String createdBy, long timeMs) {
            this(hash, createdBy, timeMs, ScramVerifier.NONE);
        }

        public ReplaceAdminToken {
            createdBy = AccessText.caller(createdBy);
        }
    }

    /**
     * Removes a token and its sessions.
     *
     * @param id of the token that the sender saw; 0 if it saw none
     */
    record RevokeToken(String requestId, String name, long id, long timeMs)
            implements AccessCommand {
        public RevokeToken {
            checkRequestId(requestId);
            name = AccessText.name(name);
        }
    }

    /** Records the use of tokens, at most once an hour for each. Other hashes are ignored. */
    record NoteTokenUse(List<TokenHash> hashes, long timeMs) implements AccessCommand {
        public NoteTokenUse {
            if (hashes.size() > STEP) {
                throw new IllegalArgumentException("more than " + STEP + " in one command");
            }
            hashes = List.copyOf(hashes);
        }
    }

    record CreateUser(
            String requestId,
            String name,
            PasswordHash password,
            List<String> roles,
            String createdBy,
            long timeMs)
            implements AccessCommand {
        public CreateUser {
            checkRequestId(requestId);
            name = AccessText.name(name);
            roles = AccessText.roles(roles);
            createdBy = AccessText.caller(createdBy);
        }
    }

    /**
     * Sets a password and ends the user's sessions.
     *
     * @param id of the user that the sender saw; 0 if it saw none
     * @param revision of that user
     */
    record SetPassword(
            String requestId,
            String name,
            long id,
            long revision,
            PasswordHash password,
            long timeMs)
            implements AccessCommand {
        public SetPassword {
            checkRequestId(requestId);
            name = AccessText.name(name);
        }
    }

    /**
     * Removes a user and the user's sessions.
     *
     * @param id of the user that the sender saw; 0 if it saw none
     */
    record DeleteUser(String requestId, String name, long id, long timeMs)
            implements AccessCommand {
        public DeleteUser {
            checkRequestId(requestId);
            name = AccessText.name(name);
        }
    }

    /**
     * Starts a session, unless its owner has changed since the credential was checked. The session
     * of a token expires with the token at the latest.
     *
     * @param roles of an issuer's subject; users and tokens bring their own
     */
    record StartSession(
            TokenHash hash, SessionOwner owner, List<String> roles, long expiresMs, long timeMs)
            implements AccessCommand {
        public StartSession {
            roles = roles.stream().distinct().toList();
        }
    }

    record EndSession(TokenHash hash) implements AccessCommand {}

    /**
     * Removes up to {@link #STEP} expired sessions and tokens. A repetition removes the next ones.
     */
    record SweepExpired(long timeMs) implements AccessCommand {}

    /**
     * Registers the security mode of a member's process. Once all members are in the mode required,
     * weaker modes are refused.
     *
     * @param session the node's present session, or the one that it is about to start
     */
    record ReportSecurityMode(NodeId node, long session, SecurityMode mode)
            implements AccessCommand {}

    /**
     * Admits nodes with weaker modes again.
     *
     * @param requiredVersion the {@link AccessView#requiredVersion} that the sender saw
     */
    record UndoRequired(long requiredVersion) implements AccessCommand {}

    private static void checkRequestId(String id) {
        if (id.length() > ChangeSet.MAX_REQUEST_ID) {
            throw new IllegalArgumentException(
                    "request id is longer than " + ChangeSet.MAX_REQUEST_ID + " characters");
        }
    }
}
