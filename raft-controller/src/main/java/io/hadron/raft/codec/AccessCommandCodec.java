package io.hadron.raft.codec;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.CreateUser;
import io.hadron.core.cluster.AccessCommand.DeleteUser;
import io.hadron.core.cluster.AccessCommand.EndSession;
import io.hadron.core.cluster.AccessCommand.NoteTokenUse;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.ReportSecurityMode;
import io.hadron.core.cluster.AccessCommand.RevokeToken;
import io.hadron.core.cluster.AccessCommand.SetPassword;
import io.hadron.core.cluster.AccessCommand.StartSession;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.AccessCommand.UndoRequired;
import io.hadron.core.cluster.state.AccessEntry.ModeEntry;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import io.hadron.proto.wire.CrcAccessCommand;
import io.hadron.proto.wire.CrcRemoval;
import io.hadron.proto.wire.CrcToken;
import io.hadron.proto.wire.CrcTokenUse;
import io.hadron.proto.wire.CrcUser;
import io.hadron.proto.wire.CrcUserRequest;

/** Encodes the commands on users, tokens, sessions and security modes. */
final class AccessCommandCodec {
    private AccessCommandCodec() {}

    static CrcAccessCommand encode(AccessCommand command) {
        CrcAccessCommand.Builder out = CrcAccessCommand.newBuilder();
        switch (command) {
            case CreateToken create ->
                    out.setCreateToken(
                            token(
                                            create.hash(),
                                            create.verifier(),
                                            create.createdBy(),
                                            create.timeMs())
                                    .setName(create.name())
                                    .addAllRoles(create.roles())
                                    .setExpiresMs(create.expiresMs()));
            case ReplaceAdminToken admin ->
                    out.setReplaceAdminToken(
                            token(
                                    admin.hash(),
                                    admin.verifier(),
                                    admin.createdBy(),
                                    admin.timeMs()));
            case RevokeToken(String request, String name, long id, long timeMs) ->
                    out.setRevokeToken(removal(request, name, id, timeMs));
            case NoteTokenUse use ->
                    out.setNoteTokenUse(
                            CrcTokenUse.newBuilder()
                                    .addAllHashes(
                                            use.hashes().stream()
                                                    .map(AccessEntryCodec::encode)
                                                    .toList())
                                    .setTimeMs(use.timeMs()));
            case CreateUser create ->
                    out.setCreateUser(
                            request(
                                    create.requestId(),
                                    user(create.name(), create.password(), create.timeMs())
                                            .addAllRoles(create.roles())
                                            .setCreatedBy(create.createdBy())));
            case SetPassword set ->
                    out.setSetPassword(
                            request(
                                    set.requestId(),
                                    user(set.name(), set.password(), set.timeMs())
                                            .setId(set.id())
                                            .setRevision(set.revision())));
            case DeleteUser(String request, String name, long id, long timeMs) ->
                    out.setDeleteUser(removal(request, name, id, timeMs));
            case StartSession start ->
                    out.setStartSession(
                            AccessEntryCodec.encode(
                                    new SessionInfo(
                                            start.hash(),
                                            start.owner(),
                                            start.roles(),
                                            start.timeMs(),
                                            start.expiresMs())));
            case EndSession(TokenHash hash) -> out.setEndSession(AccessEntryCodec.encode(hash));
            case SweepExpired(long timeMs) -> out.setSweepExpired(timeMs);
            case ReportSecurityMode(NodeId node, long session, SecurityMode mode) ->
                    out.setReportSecurityMode(
                            AccessEntryCodec.encode(new ModeEntry(node, session, mode, 0)));
            case UndoRequired(long version) -> out.setUndoRequired(version);
        }
        return out.build();
    }

    static AccessCommand decode(CrcAccessCommand command) {
        return switch (command.getCommandCase()) {
            case CREATE_TOKEN -> {
                TokenInfo token = AccessEntryCodec.decode(command.getCreateToken());
                yield new CreateToken(
                        token.name(),
                        token.hash(),
                        token.roles(),
                        token.createdBy(),
                        token.expiresMs(),
                        token.createdMs(),
                        token.verifier());
            }
            case REPLACE_ADMIN_TOKEN -> {
                TokenInfo token = AccessEntryCodec.decode(command.getReplaceAdminToken());
                yield new ReplaceAdminToken(
                        token.hash(), token.createdBy(), token.createdMs(), token.verifier());
            }
            case REVOKE_TOKEN -> {
                CrcRemoval in = command.getRevokeToken();
                yield new RevokeToken(in.getRequestId(), in.getName(), in.getId(), in.getTimeMs());
            }
            case NOTE_TOKEN_USE -> {
                CrcTokenUse use = command.getNoteTokenUse();
                yield new NoteTokenUse(
                        use.getHashesList().stream().map(AccessEntryCodec::hash).toList(),
                        use.getTimeMs());
            }
            case CREATE_USER -> {
                UserInfo user = AccessEntryCodec.decode(command.getCreateUser().getUser());
                yield new CreateUser(
                        command.getCreateUser().getRequestId(),
                        user.name(),
                        user.password(),
                        user.roles(),
                        user.createdBy(),
                        user.changedMs());
            }
            case SET_PASSWORD -> {
                UserInfo user = AccessEntryCodec.decode(command.getSetPassword().getUser());
                yield new SetPassword(
                        command.getSetPassword().getRequestId(),
                        user.name(),
                        user.id(),
                        user.revision(),
                        user.password(),
                        user.changedMs());
            }
            case DELETE_USER -> {
                CrcRemoval in = command.getDeleteUser();
                yield new DeleteUser(in.getRequestId(), in.getName(), in.getId(), in.getTimeMs());
            }
            case START_SESSION -> {
                SessionInfo in = AccessEntryCodec.decode(command.getStartSession());
                yield new StartSession(
                        in.hash(), in.owner(), in.roles(), in.expiresMs(), in.createdMs());
            }
            case END_SESSION -> new EndSession(AccessEntryCodec.hash(command.getEndSession()));
            case SWEEP_EXPIRED -> new SweepExpired(command.getSweepExpired());
            case REPORT_SECURITY_MODE -> {
                ModeEntry report = AccessEntryCodec.decode(command.getReportSecurityMode());
                yield new ReportSecurityMode(report.node(), report.session(), report.mode());
            }
            case UNDO_REQUIRED -> new UndoRequired(command.getUndoRequired());
            case COMMAND_NOT_SET ->
                    throw new UnreadableEntryException("a command of a newer version");
        };
    }

    private static CrcToken.Builder token(
            TokenHash hash, ScramVerifier verifier, String createdBy, long timeMs) {
        return CrcToken.newBuilder()
                .setHash(AccessEntryCodec.encode(hash))
                .setScramVerifier(ByteString.copyFrom(verifier.bytes()))
                .setCreatedBy(createdBy)
                .setCreatedMs(timeMs);
    }

    private static CrcUser.Builder user(String name, PasswordHash password, long timeMs) {
        return CrcUser.newBuilder()
                .setName(name)
                .setPasswordHash(password.encoded())
                .setChangedMs(timeMs);
    }

    private static CrcUserRequest request(String requestId, CrcUser.Builder user) {
        return CrcUserRequest.newBuilder().setRequestId(requestId).setUser(user).build();
    }

    private static CrcRemoval removal(String requestId, String name, long id, long timeMs) {
        return CrcRemoval.newBuilder()
                .setRequestId(requestId)
                .setName(name)
                .setId(id)
                .setTimeMs(timeMs)
                .build();
    }
}
