package io.hadron.server.auth;

import io.hadron.control.node.CommandSender;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.Scram;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.audit.AuditSink;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the token in {@code admin-token.new}, and then renames the file. Each step may be
 * repeated, so a node that is killed between them finishes at its next start. Blocks; one thread at
 * a time.
 */
public final class AdminTokenWatch {
    private static final Logger LOG = LoggerFactory.getLogger(AdminTokenWatch.class);

    private final AdminTokenFiles files;
    private final CommandSender sender;
    private final Supplier<MetadataView> metadata;
    private final AuditSink audit;
    private final InstantSource time;
    private String lastProblem = "";
    private @Nullable TokenHash lastRegistered;

    public AdminTokenWatch(
            AdminTokenFiles files,
            CommandSender sender,
            Supplier<MetadataView> metadata,
            AuditSink audit,
            InstantSource time) {
        this.files = files;
        this.sender = sender;
        this.metadata = metadata;
        this.audit = audit;
        this.time = time;
    }

    /**
     * Offers a token if the cluster has no administrator. Only the member with the lowest number
     * does so, or nodes that start together would replace each other's tokens.
     */
    public void offerFirst(MetadataView view, NodeId self) throws IOException {
        if (hasAdministrator(view.access())) {
            return;
        }
        if (view.nodes().stream().allMatch(node -> node.id().value() >= self.value())
                && !Files.exists(files.registered())) {
            files.offer();
        } else if (!Files.exists(files.offered())) {
            LOG.warn(
                    "no token, user or issuer may administer this cluster yet. Only the member with the lowest number writes a first admin-token. To get one here, run: hadron server admin-token --data {}",
                    files.data());
        }
    }

    private boolean hasAdministrator(AccessView access) {
        Set<String> inUse = new HashSet<>();
        long now = time.millis();
        access.tokens().stream()
                .filter(token -> !token.isExpired(now))
                .forEach(token -> inUse.addAll(token.roles()));
        access.users().forEach(user -> inUse.addAll(user.roles()));
        access.issuers()
                .forEach(issuer -> issuer.spec().roles().forEach(entry -> inUse.add(entry.role())));
        return inUse.stream()
                .map(access::role)
                .anyMatch(role ->
                        role != null && role.spec().cluster() == RoleSpec.ClusterRight.ADMIN);
    }

    /**
     * Registers the offered token, if there is one. A failed attempt is logged, and the offer
     * stays.
     */
    public void poll() {
        if (!Files.exists(files.offered())) {
            lastProblem = "";
            return;
        }
        try {
            String token = AdminTokenFiles.read(files.offered());
            if (token == null) {
                report("it holds no token in plain ASCII. Run hadron server admin-token");
            } else if (register(token)) {
                files.accept(token);
                LOG.warn(
                        "the token admin has all rights, and is in {}. Move it to a safe place",
                        files.registered());
            }
        } catch (IOException e) {
            report(e.toString());
        }
    }

    private boolean register(String token) throws IOException {
        TokenHash hash = TokenHash.of(AccessTokens.hash(token));
        if (hash.equals(lastRegistered)) {
            return true; // only the renaming has failed
        }
        var verifier = ScramVerifier.of(Scram.verifier(TokenInfo.ADMIN, token));
        StoredSecret secret = StoredSecret.of(metadata.get(), hash, verifier);
        var command =
                new AccessCommand.ReplaceAdminToken(
                        secret.hash(), Identity.NODE.id(), time.millis(), secret.verifier());
        if (!(sender.submit(command).toCompletableFuture().join()
                instanceof SubmitResult.Done(MetadataOutcome outcome))) {
            report("the cluster controller does not answer. The node keeps trying");
            return false;
        }
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            // An offer that stayed would take effect at some later, unexpected time.
            report(rejected.problems().getFirst().message() + ". The file is deleted");
            Files.delete(files.offered());
            return false;
        }
        audit.record(AuditEvent.byNode("ADMIN_TOKEN", List.of("Token/admin")));
        lastRegistered = hash;
        return true;
    }

    private void report(String problem) {
        if (!problem.equals(lastProblem)) {
            LOG.warn("cannot register {}: {}", files.offered(), problem);
        }
        lastProblem = problem;
    }
}
