package io.hadron.server.api.credential;

import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.TokenCreateRequest;
import io.hadron.proto.wire.TokenEntry;
import io.hadron.proto.wire.TokenListRequest;
import io.hadron.proto.wire.TokenListResponse;
import io.hadron.proto.wire.TokenRevokeRequest;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.AuthParts;
import io.hadron.server.api.Call;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.auth.StoredSecret;
import java.time.Duration;

/** Creates, lists and revokes tokens. On virtual threads. */
record TokenAnswers(AuthParts parts, AccessChanges changes) {
    /** A page of a list ends at this size, well below the limit of a header. */
    static final int PAGE_BYTES = 64 << 10;

    private static final long MAX_LIFETIME_MS = Duration.ofDays(36_525).toMillis();

    TokenEntry create(Call<TokenCreateRequest, ?> call)
            throws RequestFailure, InterruptedException {
        TokenCreateRequest request = call.request();
        long lifetimeMs = request.getLifetimeMs();
        if (lifetimeMs < 0 || lifetimeMs > MAX_LIFETIME_MS) {
            throw AccessChanges.invalid(
                    "the lifetime of a token must be positive, and at most 100 years",
                    "Leave it out for a token that never expires.");
        }
        TokenHash hash = AccessChanges.valid(() -> TokenHash.of(request.getHash().toByteArray()));
        ScramVerifier verifier =
                AccessChanges.valid(
                        () -> ScramVerifier.of(request.getScramVerifier().toByteArray()));
        StoredSecret secret = StoredSecret.of(changes.freshMetadata(), hash, verifier);
        long now = parts.clocks.wall().millis();
        AccessView access =
                changes.grant(() ->
                        new AccessCommand.CreateToken(
                                request.getName(),
                                secret.hash(),
                                request.getRolesList(),
                                call.caller().identity().id(),
                                lifetimeMs == 0 ? 0 : now + lifetimeMs,
                                now,
                                secret.verifier()));
        TokenInfo token = access.token(secret.hash());
        if (token == null) {
            throw AccessChanges.gone("the token");
        }
        return entry(token);
    }

    TokenListResponse list(TokenListRequest request) throws RequestFailure, InterruptedException {
        TokenListResponse.Builder page = TokenListResponse.newBuilder();
        int bytes = 0;
        for (TokenInfo token : changes.fresh().tokensAfter(request.getAfter())) {
            if (bytes >= PAGE_BYTES) {
                return page.setMore(true).build();
            }
            TokenEntry entry = entry(token);
            bytes += entry.getSerializedSize();
            page.addTokens(entry);
        }
        return page.build();
    }

    Revoked revoke(Call<TokenRevokeRequest, ?> call) throws RequestFailure, InterruptedException {
        TokenRevokeRequest request = call.request();
        TokenInfo token = changes.fresh().token(request.getName());
        return changes.revoke(
                call.admissions(),
                () ->
                        new AccessCommand.RevokeToken(
                                request.getRequestId(),
                                request.getName(),
                                token == null ? 0 : token.id(),
                                parts.clocks.wall().millis()));
    }

    private static TokenEntry entry(TokenInfo token) {
        return TokenEntry.newBuilder()
                .setName(token.name())
                .addAllRoles(token.roles())
                .setCreatedAtMs(token.createdMs())
                .setCreatedBy(token.createdBy())
                .setExpiresAtMs(token.expiresMs())
                .setLastUsedAtMs(token.lastUsedMs())
                .build();
    }
}
