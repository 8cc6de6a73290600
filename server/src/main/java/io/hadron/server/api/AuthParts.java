package io.hadron.server.api;

import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataView;
import io.hadron.server.auth.Authenticator;
import io.hadron.server.auth.Clocks;
import io.hadron.server.auth.Confirmations;
import io.hadron.server.auth.HashQueue;
import io.hadron.server.auth.TokenUses;
import io.hadron.server.config.SecurityConfig;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.oidc.SignedTokens;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The parts of authentication that admissions and the operations on tokens, users and sessions
 * share.
 */
public final class AuthParts {
    public final Clocks clocks;
    public final HashQueue hashes = new HashQueue();
    final SignedTokens signedTokens;
    public final SecurityConfig config;
    final Predicate<String> offersTls;
    public final Supplier<AccessView> access;
    final Confirmations confirmations;
    public final Authenticator authenticator;
    final TokenUses uses;

    AuthParts(ServerConfig config, Api.Node node, Supplier<MetadataView> metadata) {
        this.clocks = new Clocks(node.cluster().time(), () -> System.nanoTime() / 1_000_000);
        this.signedTokens = new SignedTokens(clocks.wall());
        this.config = config.security();
        this.offersTls = config::offersTls;
        this.access = () -> metadata.get().access();
        this.confirmations =
                new Confirmations(
                        () -> Objects.requireNonNull(node.controller().get()).fresh(),
                        clocks.steadyMs());
        this.authenticator = new Authenticator(access, confirmations, signedTokens, hashes, clocks);
        this.uses = new TokenUses(access, node.sender(), clocks);
    }
}
