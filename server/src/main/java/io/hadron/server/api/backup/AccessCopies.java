package io.hadron.server.api.backup;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import io.hadron.proto.wire.AccessExportRequest;
import io.hadron.proto.wire.AccessExportResponse;
import io.hadron.proto.wire.AccessInstallResponse;
import io.hadron.proto.wire.SavedCredential;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.AuthParts;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.UUID;
import java.util.stream.StreamSupport;

/** Gives users and tokens to a backup, and takes them from a restore. On virtual threads. */
record AccessCopies(AuthParts parts, AccessChanges changes) {
    private static final int PAGE_ENTRIES = 150;

    AccessExportResponse export(AccessExportRequest request)
            throws RequestFailure, InterruptedException {
        AccessView access = changes.fresh();
        var all =
                request.getUsers()
                        ? StreamSupport.stream(
                                        access.usersAfter(request.getAfter()).spliterator(), false)
                                .map(AccessCopies::saved)
                        : StreamSupport.stream(
                                        access.tokensAfter(request.getAfter()).spliterator(), false)
                                .map(AccessCopies::saved);
        return AccessExportResponse.newBuilder()
                .addAllCredentials(all.limit(PAGE_ENTRIES).toList())
                .build();
    }

    private static SavedCredential saved(UserInfo user) {
        return SavedCredential.newBuilder()
                .setName(user.name())
                .addAllRoles(user.roles())
                .setCreatedBy(user.createdBy())
                .setPasswordHash(user.password().encoded())
                .build();
    }

    private static SavedCredential saved(TokenInfo token) {
        return SavedCredential.newBuilder()
                .setName(token.name())
                .addAllRoles(token.roles())
                .setCreatedBy(token.createdBy())
                .setExpiresAtMs(token.expiresMs())
                .setTokenHash(ByteString.copyFrom(token.hash().bytes()))
                .setScramVerifier(ByteString.copyFrom(token.verifier().bytes()))
                .build();
    }

    /** Only adds, so it locks nobody out. It may be repeated. */
    AccessInstallResponse install(SavedCredential request, String caller)
            throws RequestFailure, InterruptedException {
        // Securing a cluster singles out the credentials that anybody could have made.
        SavedCredential saved =
                caller.equals(TokenInfo.ANONYMOUS)
                        ? request.toBuilder().setCreatedBy(caller).build()
                        : request;
        AccessView access = changes.fresh();
        List<String> unknown =
                saved.getRolesList().stream().filter(role -> access.role(role) == null).toList();
        String leftOut =
                !unknown.isEmpty()
                        ? "the cluster lacks its role " + unknown.getFirst()
                        : saved.hasPasswordHash()
                                ? addUser(saved, access)
                                : addToken(saved, access);
        return AccessInstallResponse.newBuilder().setLeftOut(leftOut).build();
    }

    private String addUser(SavedCredential saved, AccessView access)
            throws RequestFailure, InterruptedException {
        PasswordHash password =
                AccessChanges.valid(() -> new PasswordHash(saved.getPasswordHash()));
        UserInfo present = access.user(saved.getName());
        if (present != null) {
            return present.password().equals(password)
                    ? ""
                    : "the cluster has a user of this name, who stays";
        }
        changes.grant(() ->
                new AccessCommand.CreateUser(
                        UUID.randomUUID().toString(),
                        saved.getName(),
                        password,
                        saved.getRolesList(),
                        saved.getCreatedBy(),
                        parts.clocks.wall().millis()));
        return "";
    }

    private String addToken(SavedCredential saved, AccessView access)
            throws RequestFailure, InterruptedException {
        TokenHash hash =
                AccessChanges.valid(() -> TokenHash.of(saved.getTokenHash().toByteArray()));
        long nowMs = parts.clocks.wall().millis();
        if (saved.getExpiresAtMs() != 0 && saved.getExpiresAtMs() <= nowMs) {
            return "it has expired";
        }
        TokenInfo present = access.token(saved.getName());
        if (present != null) {
            return present.hash().equals(hash)
                    ? ""
                    : "the cluster has a token of this name, which stays";
        }
        if (access.wasRevoked(hash)) {
            return "this cluster has revoked it";
        }
        if (access.token(hash) != null) {
            return "another token has its secret";
        }
        ScramVerifier verifier =
                AccessChanges.valid(() -> ScramVerifier.of(saved.getScramVerifier().toByteArray()));
        if (verifier.isPresent()
                && changes.freshMetadata().featureLevel() < FeatureLevel.FROM_KAFKA) {
            return "it needs feature level " + FeatureLevel.FROM_KAFKA;
        }
        changes.grant(() ->
                new AccessCommand.CreateToken(
                        saved.getName(),
                        hash,
                        saved.getRolesList(),
                        saved.getCreatedBy(),
                        saved.getExpiresAtMs(),
                        nowMs,
                        verifier));
        return "";
    }
}
