package io.hadron.core.cluster.state;

import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.state.AccessEntry.AccessVersionEntry;
import io.hadron.core.cluster.state.AccessEntry.LatchEntry;
import io.hadron.core.cluster.state.AccessEntry.ModeEntry;
import io.hadron.core.cluster.state.AccessEntry.RevokedEntry;
import io.hadron.core.cluster.state.AccessEntry.SessionEntry;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.AccessEntry.UserEntry;
import io.hadron.core.model.BuiltInRoles;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables on access, with their indexes. It is a part of {@link Tables}, and changes only with
 * them.
 */
public final class AccessState implements AccessView {
    private long version;
    private long credentialBytes;
    private LatchEntry latch = new LatchEntry(false, false, 0);
    private SortedTree<String, RoleInfo> roles = SortedTree.empty();
    private SortedTree<String, IssuerInfo> issuers = SortedTree.empty();
    private SortedTree<String, UserInfo> users = SortedTree.empty();
    private SortedTree<String, TokenInfo> tokens = SortedTree.empty();
    private SortedTree<TokenHash, SessionInfo> sessions = SortedTree.empty();
    private SortedTree<TokenHash, RevokedEntry> revoked = SortedTree.empty();
    private SortedTree<NodeId, ModeEntry> modes = SortedTree.empty();

    private SortedTree<TokenHash, TokenInfo> tokenHashes = SortedTree.empty();
    private SortedTree<OwnerKey, SessionInfo> sessionOwners = SortedTree.empty();

    // Keyed by version: a command revokes at most one hash.
    private SortedTree<Long, RevokedEntry> revokedTokens = SortedTree.empty();
    private SortedTree<Long, RevokedEntry> endedSessions = SortedTree.empty();

    AccessState() {
        BuiltInRoles.ALL.forEach(this::put);
    }

    AccessState(AccessState from) {
        version = from.version;
        credentialBytes = from.credentialBytes;
        latch = from.latch;
        roles = from.roles;
        issuers = from.issuers;
        users = from.users;
        tokens = from.tokens;
        sessions = from.sessions;
        revoked = from.revoked;
        modes = from.modes;
        tokenHashes = from.tokenHashes;
        sessionOwners = from.sessionOwners;
        revokedTokens = from.revokedTokens;
        endedSessions = from.endedSessions;
    }

    void put(RoleInfo role) {
        roles = roles.upsert(role.name(), role);
    }

    void put(IssuerInfo issuer) {
        issuers = issuers.upsert(issuer.name(), issuer);
    }

    void put(AccessEntry entry) {
        switch (entry) {
            case UserEntry(UserInfo user) -> {
                credentialBytes += users.contains(user.name()) ? 0 : AccessLimits.bytes(user);
                users = users.upsert(user.name(), user);
            }
            case TokenEntry(TokenInfo token) -> {
                credentialBytes += tokens.contains(token.name()) ? 0 : AccessLimits.bytes(token);
                tokens = tokens.upsert(token.name(), token);
                tokenHashes = tokenHashes.upsert(token.hash(), token);
            }
            case SessionEntry(SessionInfo session) -> {
                credentialBytes += AccessLimits.bytes(session);
                sessions = sessions.upsert(session.hash(), session);
                sessionOwners = sessionOwners.upsert(OwnerKey.of(session), session);
            }
            case RevokedEntry gone -> {
                revoked = revoked.upsert(gone.hash(), gone);
                if (gone.session()) {
                    endedSessions = endedSessions.upsert(gone.version(), gone);
                } else {
                    revokedTokens = revokedTokens.upsert(gone.version(), gone);
                }
            }
            case ModeEntry mode -> modes = modes.upsert(mode.node(), mode);
            case LatchEntry value -> latch = value;
            case AccessVersionEntry(long value) -> version = value;
        }
    }

    void remove(RoleInfo role) {
        roles = roles.remove(role.name());
    }

    void remove(IssuerInfo issuer) {
        issuers = issuers.remove(issuer.name());
    }

    void remove(AccessEntry entry) {
        switch (entry) {
            case UserEntry(UserInfo user) -> {
                credentialBytes -= AccessLimits.bytes(user);
                users = users.remove(user.name());
            }
            case TokenEntry(TokenInfo token) -> {
                credentialBytes -= AccessLimits.bytes(token);
                tokens = tokens.remove(token.name());
                tokenHashes = tokenHashes.remove(token.hash());
            }
            case SessionEntry(SessionInfo session) -> {
                credentialBytes -= AccessLimits.bytes(session);
                sessions = sessions.remove(session.hash());
                sessionOwners = sessionOwners.remove(OwnerKey.of(session));
            }
            case RevokedEntry gone -> {
                revoked = revoked.remove(gone.hash());
                endedSessions = endedSessions.remove(gone.version());
                revokedTokens = revokedTokens.remove(gone.version());
            }
            case ModeEntry mode -> modes = modes.remove(mode.node());
            case LatchEntry _, AccessVersionEntry _ ->
                    throw new IllegalArgumentException("cannot be removed: " + entry);
        }
    }

    /** Adds the stored entries. There are none below feature level 8. */
    void addEntriesTo(List<StateEntry> all) {
        roles().stream()
                .filter(role -> !BuiltInRoles.contains(role.ref()))
                .forEach(role -> all.add(new StateEntry.ObjectEntry(role)));
        issuers().forEach(issuer -> all.add(new StateEntry.ObjectEntry(issuer)));
        users().forEach(user -> all.add(new UserEntry(user)));
        tokens().forEach(token -> all.add(new TokenEntry(token)));
        sessions().forEach(session -> all.add(new SessionEntry(session)));
        all.addAll(revoked.values());
        all.addAll(modes.values());
        if (latch.version() > 0) {
            all.add(latch);
        }
        if (version > 0) {
            all.add(new AccessVersionEntry(version));
        }
    }

    @Override
    public long credentialBytes() {
        return credentialBytes;
    }

    /** The sessions of a user or token, or of all subjects of an issuer. */
    public List<SessionInfo> sessionsOf(long owner) {
        return sessionsBetween(OwnerKey.first(owner, ""), OwnerKey.first(owner + 1, ""));
    }

    /** The sessions of one caller, oldest first. */
    public List<SessionInfo> sessionsOf(SessionOwner caller) {
        return sessionsBetween(
                OwnerKey.first(caller.id(), caller.subject()),
                OwnerKey.first(caller.id(), successor(caller.subject())));
    }

    public int sessionCount(long owner) {
        return sessionOwners.rank(OwnerKey.first(owner + 1, ""))
                - sessionOwners.rank(OwnerKey.first(owner, ""));
    }

    /** The remembered hashes of either sessions or tokens, oldest first. */
    public Collection<RevokedEntry> revoked(boolean ofSessions) {
        return (ofSessions ? endedSessions : revokedTokens).values();
    }

    public @Nullable ModeEntry mode(NodeId node) {
        return modes.get(node);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public @Nullable RoleInfo role(String name) {
        return roles.get(name);
    }

    @Override
    public Collection<RoleInfo> roles() {
        return roles.values();
    }

    @Override
    public @Nullable IssuerInfo issuer(String name) {
        return issuers.get(name);
    }

    @Override
    public Collection<IssuerInfo> issuers() {
        return issuers.values();
    }

    @Override
    public @Nullable UserInfo user(String name) {
        return users.get(name);
    }

    @Override
    public Collection<UserInfo> users() {
        return users.values();
    }

    @Override
    public Iterable<UserInfo> usersAfter(String name) {
        return users.valuesFrom(successor(name));
    }

    @Override
    public @Nullable TokenInfo token(String name) {
        return tokens.get(name);
    }

    @Override
    public @Nullable TokenInfo token(TokenHash hash) {
        return tokenHashes.get(hash);
    }

    @Override
    public Collection<TokenInfo> tokens() {
        return tokens.values();
    }

    @Override
    public Iterable<TokenInfo> tokensAfter(String name) {
        return tokens.valuesFrom(successor(name));
    }

    @Override
    public @Nullable SessionInfo session(TokenHash hash) {
        return sessions.get(hash);
    }

    @Override
    public Collection<SessionInfo> sessions() {
        return sessions.values();
    }

    @Override
    public boolean wasRevoked(TokenHash hash) {
        return revoked.contains(hash);
    }

    @Override
    public @Nullable SecurityMode securityMode(NodeId node) {
        ModeEntry entry = modes.get(node);
        return entry == null ? null : entry.mode();
    }

    @Override
    public long securitySession(NodeId node) {
        ModeEntry entry = modes.get(node);
        return entry == null ? 0 : entry.session();
    }

    @Override
    public boolean required() {
        return latch.required();
    }

    @Override
    public long requiredVersion() {
        return latch.version();
    }

    @Override
    public boolean undone() {
        return latch.undone();
    }

    private List<SessionInfo> sessionsBetween(OwnerKey from, OwnerKey until) {
        List<SessionInfo> found = new ArrayList<>();
        for (SessionInfo session : sessionOwners.valuesFrom(from)) {
            if (OwnerKey.of(session).compareTo(until) >= 0) {
                break;
            }
            found.add(session);
        }
        return found;
    }

    /** The lowest text that sorts after this one. */
    private static String successor(String text) {
        return text + '\0';
    }

    /** The key of the index that finds the sessions of an owner. */
    private record OwnerKey(long owner, String subject, long createdMs, TokenHash hash)
            implements Comparable<OwnerKey> {
        private static final Comparator<OwnerKey> ORDER =
                Comparator.comparingLong(OwnerKey::owner)
                        .thenComparing(OwnerKey::subject)
                        .thenComparingLong(OwnerKey::createdMs)
                        .thenComparing(OwnerKey::hash);

        static OwnerKey of(SessionInfo session) {
            SessionOwner owner = session.owner();
            return new OwnerKey(owner.id(), owner.subject(), session.createdMs(), session.hash());
        }

        static OwnerKey first(long owner, String subject) {
            long min = Long.MIN_VALUE;
            return new OwnerKey(owner, subject, min, new TokenHash(min, min, min, min));
        }

        @Override
        public int compareTo(OwnerKey other) {
            return ORDER.compare(this, other);
        }
    }
}
