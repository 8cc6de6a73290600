package io.hadron.raft.codec;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.state.AccessEntry;
import io.hadron.core.cluster.state.AccessEntry.AccessVersionEntry;
import io.hadron.core.cluster.state.AccessEntry.LatchEntry;
import io.hadron.core.cluster.state.AccessEntry.ModeEntry;
import io.hadron.core.cluster.state.AccessEntry.RevokedEntry;
import io.hadron.core.cluster.state.AccessEntry.SessionEntry;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.AccessEntry.UserEntry;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import io.hadron.proto.wire.CrcAccessEntry;
import io.hadron.proto.wire.CrcLatch;
import io.hadron.proto.wire.CrcRevoked;
import io.hadron.proto.wire.CrcSecurityMode;
import io.hadron.proto.wire.CrcSession;
import io.hadron.proto.wire.CrcToken;
import io.hadron.proto.wire.CrcUser;

/** Encodes stored users, tokens, sessions and security modes. */
final class AccessEntryCodec {
    private AccessEntryCodec() {}

    static CrcAccessEntry encode(AccessEntry entry) {
        CrcAccessEntry.Builder out = CrcAccessEntry.newBuilder();
        switch (entry) {
            case UserEntry(UserInfo user) -> out.setUser(encode(user));
            case TokenEntry(TokenInfo token) -> out.setToken(encode(token));
            case SessionEntry(SessionInfo session) -> out.setSession(encode(session));
            case RevokedEntry gone ->
                    out.setRevoked(
                            CrcRevoked.newBuilder()
                                    .setHash(encode(gone.hash()))
                                    .setVersion(gone.version())
                                    .setSession(gone.session()));
            case ModeEntry mode -> out.setMode(encode(mode));
            case LatchEntry latch ->
                    out.setLatch(
                            CrcLatch.newBuilder()
                                    .setClosed(latch.required())
                                    .setUndone(latch.undone())
                                    .setVersion(latch.version()));
            case AccessVersionEntry(long version) -> out.setVersion(version);
        }
        return out.build();
    }

    static AccessEntry decode(CrcAccessEntry entry) {
        return switch (entry.getEntryCase()) {
            case USER -> new UserEntry(decode(entry.getUser()));
            case TOKEN -> new TokenEntry(decode(entry.getToken()));
            case SESSION -> new SessionEntry(decode(entry.getSession()));
            case REVOKED -> {
                CrcRevoked gone = entry.getRevoked();
                yield new RevokedEntry(hash(gone.getHash()), gone.getVersion(), gone.getSession());
            }
            case MODE -> decode(entry.getMode());
            case LATCH -> {
                CrcLatch latch = entry.getLatch();
                yield new LatchEntry(latch.getClosed(), latch.getUndone(), latch.getVersion());
            }
            case VERSION -> new AccessVersionEntry(entry.getVersion());
            case ENTRY_NOT_SET -> throw new UnreadableEntryException("an entry of a newer version");
        };
    }

    private static CrcUser encode(UserInfo user) {
        return CrcUser.newBuilder()
                .setId(user.id())
                .setRevision(user.revision())
                .setName(user.name())
                .setPasswordHash(user.password().encoded())
                .addAllRoles(user.roles())
                .setCreatedBy(user.createdBy())
                .setCreatedMs(user.createdMs())
                .setChangedMs(user.changedMs())
                .build();
    }

    static UserInfo decode(CrcUser user) {
        return new UserInfo(
                user.getId(),
                user.getRevision(),
                user.getName(),
                new PasswordHash(user.getPasswordHash()),
                user.getRolesList(),
                user.getCreatedBy(),
                user.getCreatedMs(),
                user.getChangedMs());
    }

    private static CrcToken encode(TokenInfo token) {
        return CrcToken.newBuilder()
                .setId(token.id())
                .setName(token.name())
                .setHash(encode(token.hash()))
                .addAllRoles(token.roles())
                .setCreatedBy(token.createdBy())
                .setCreatedMs(token.createdMs())
                .setExpiresMs(token.expiresMs())
                .setLastUsedMs(token.lastUsedMs())
                .setScramVerifier(ByteString.copyFrom(token.verifier().bytes()))
                .build();
    }

    static TokenInfo decode(CrcToken token) {
        return new TokenInfo(
                token.getId(),
                token.getName(),
                hash(token.getHash()),
                token.getRolesList(),
                token.getCreatedBy(),
                token.getCreatedMs(),
                token.getExpiresMs(),
                token.getLastUsedMs(),
                ScramVerifier.of(token.getScramVerifier().toByteArray()));
    }

    static CrcSession encode(SessionInfo session) {
        SessionOwner owner = session.owner();
        return CrcSession.newBuilder()
                .setHash(encode(session.hash()))
                .setOwnerKind(owner.kind().text())
                .setOwnerName(owner.name())
                .setOwnerId(owner.id())
                .setOwnerRevision(owner.revision())
                .setSubject(owner.subject())
                .addAllRoles(session.roles())
                .setCreatedMs(session.createdMs())
                .setExpiresMs(session.expiresMs())
                .build();
    }

    static SessionInfo decode(CrcSession session) {
        Kind kind =
                Kind.of(session.getOwnerKind())
                        .orElseThrow(() -> ValueCodec.unknown("kind", "a session"));
        var owner =
                new SessionOwner(
                        kind,
                        session.getOwnerName(),
                        session.getOwnerId(),
                        session.getOwnerRevision(),
                        session.getSubject());
        return new SessionInfo(
                hash(session.getHash()),
                owner,
                session.getRolesList(),
                session.getCreatedMs(),
                session.getExpiresMs());
    }

    static CrcSecurityMode encode(ModeEntry report) {
        return CrcSecurityMode.newBuilder()
                .setNode(report.node().value())
                .setSession(report.session())
                .setMode(report.mode().word())
                .setVersion(report.version())
                .build();
    }

    static ModeEntry decode(CrcSecurityMode report) {
        for (SecurityMode mode : SecurityMode.values()) {
            if (mode.word().equals(report.getMode())) {
                return new ModeEntry(
                        new NodeId(report.getNode()),
                        report.getSession(),
                        mode,
                        report.getVersion());
            }
        }
        throw ValueCodec.unknown("security mode", report);
    }

    static ByteString encode(TokenHash hash) {
        return ByteString.copyFrom(hash.bytes());
    }

    static TokenHash hash(ByteString bytes) {
        return TokenHash.of(bytes.toByteArray());
    }
}
