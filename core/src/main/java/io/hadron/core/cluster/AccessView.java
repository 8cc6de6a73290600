package io.hadron.core.cluster;

import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The part of the metadata that decides on access. Immutable. Lookups by name or hash take O(log
 * n). Expired tokens and sessions are returned until they are swept.
 */
public interface AccessView {
    /**
     * Changes only when a caller's rights may have changed. A new token, user or session, and a
     * noted use, leave it alone. Compare it for equality: a forced recovery can lower it.
     */
    long version();

    /** Finds a stored or built-in role. */
    @Nullable RoleInfo role(String name);

    /** All roles by name, with the built-in ones. */
    Collection<RoleInfo> roles();

    @Nullable IssuerInfo issuer(String name);

    Collection<IssuerInfo> issuers();

    @Nullable UserInfo user(String name);

    Collection<UserInfo> users();

    /** The users whose names sort after this one. */
    Iterable<UserInfo> usersAfter(String name);

    @Nullable TokenInfo token(String name);

    @Nullable TokenInfo token(TokenHash hash);

    Collection<TokenInfo> tokens();

    /** The tokens whose names sort after this one. */
    Iterable<TokenInfo> tokensAfter(String name);

    @Nullable SessionInfo session(TokenHash hash);

    Collection<SessionInfo> sessions();

    /** The estimated heap of all users, tokens and sessions. */
    long credentialBytes();

    /** Returns true if the hash is among those of the latest revoked tokens and ended sessions. */
    boolean wasRevoked(TokenHash hash);

    /** The mode that a node reported last, or null. */
    @Nullable SecurityMode securityMode(NodeId node);

    /** The session in which a node reported its mode; 0 if it never did. */
    long securitySession(NodeId node);

    /** Returns true if all members were in the mode required, so that weaker nodes are refused. */
    boolean required();

    /** The version at which {@link #required} last changed; 0 if it never did. */
    long requiredVersion();

    /** Returns true after an undo, until a node reports a weaker mode or all have restarted. */
    boolean undone();
}
