package io.hadron.server.node;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.admin.PageGuard;
import io.hadron.server.admin.Readiness;
import io.hadron.server.api.Admissions;
import io.hadron.server.api.Api;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.auth.AdminTokenFiles;
import io.hadron.server.auth.AdminTokenWatch;
import io.hadron.server.auth.Confirmations;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.StaleWatch;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.request.Vouchers;
import io.hadron.server.session.OutOfMemory;
import io.hadron.server.tls.PortTls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the timers of authentication, guards the admin pages, and watches for an admin token. */
final class NodeAccess implements PageGuard, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAccess.class);
    private static final long TICK_MS = 500;

    private final ServerConfig config;
    private final boolean required;
    private final Vouchers vouchers;

    /** A thread of its own for the file keeps a stalled disk from delaying an expiry. */
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(
                    2, Thread.ofPlatform().name("access-", 0).daemon(true).factory());

    private List<PortTls> clientPorts = List.of();
    private volatile @Nullable Api api;
    private volatile @Nullable StaleWatch stale;

    NodeAccess(ServerConfig config) {
        this.config = config;
        this.required = config.security().mode() == SecurityMode.REQUIRED;
        this.vouchers = new Vouchers(config.cluster().secrets());
    }

    Vouchers vouchers() {
        return vouchers;
    }

    /**
     * Names the ports on which a client certificate names a caller. Must precede {@link #watch}.
     */
    void acceptCertificatesOn(List<PortTls> ports) {
        clientPorts = ports;
    }

    /** Starts the timers. Must precede the first connection. */
    void watch(Api door, BrokerMetrics metrics) {
        Admissions admissions = door.admissions();
        admissions.signedTokens().saveKeysIn(config.node().data().resolve("issuer-keys"));
        clientPorts.forEach(admissions::acceptCertificatesOn);
        repeat(admissions::tick);
        QuotaMeters.register(metrics, door.quotas());
        metrics.gauge(
                "hadron.issuers.failing",
                "Issuers whose last download brought no keys",
                () -> admissions.signedTokens().troubles().size());
        metrics.counter(
                "hadron.auth.refused",
                "Tokens and passwords that were refused",
                admissions::refused);
        metrics.counter(
                "hadron.auth.closed.connections",
                "Connections closed by a revocation or an expiry",
                admissions::lapsed);
        if (required) {
            Confirmations confirmations = admissions.confirmations();
            StaleWatch watch =
                    new StaleWatch(confirmations, config.security().maxStale(), door::suspend);
            repeat(watch::tick);
            metrics.gauge(
                    "hadron.auth.stale.seconds",
                    "Time since the cluster controller confirmed this node's tokens and roles",
                    () -> confirmations.ageMs() / 1e3);
            stale = watch;
        }
        api = door;
    }

    /** Registers a waiting admin token before the node serves, and later ones as they come. */
    void watchAdminToken(NodeId self, ControllerLink controller) throws NodeStartException {
        Api door = Objects.requireNonNull(api);
        AdminTokenFiles files = new AdminTokenFiles(config.node().data());
        AdminTokenWatch watch =
                new AdminTokenWatch(
                        files, controller, controller::metadata, door.audit(), door.time());
        try {
            if (required) {
                watch.offerFirst(controller.metadata(), self);
            }
        } catch (IOException e) {
            throw new NodeStartException(
                    files.offered() + " cannot be written: " + e,
                    "Check that the data directory may be written, and that its disk has room.");
        }
        watch.poll();
        repeat(watch::poll);
    }

    /** Adds the age of the metadata to the node's readiness. */
    Readiness readiness(Readiness otherwise) {
        StaleWatch watch = stale;
        return watch == null ? otherwise : otherwise.and(!watch.isSuspended(), watch.warning());
    }

    @Override
    public CompletableFuture<Optional<Failure>> refusal(String token, Visitor visitor) {
        Api door = api;
        if (door == null || (token.isEmpty() && config.security().mode() == SecurityMode.OPEN)) {
            return CompletableFuture.completedFuture(
                    required
                            ? Optional.of(Failures.of(ErrorCode.NOT_READY, "the node is starting"))
                            : Optional.empty());
        }
        return door.admissions()
                .refusal(
                        new Caller(0, "admin port", visitor.address()),
                        "ADMIN_PAGE",
                        Credentials.token(ByteString.copyFromUtf8(token)),
                        Needs.cluster(Right.CLUSTER_VIEW),
                        !visitor.tls());
    }

    private void repeat(Runnable task) {
        Runnable guarded =
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException | OutOfMemoryError e) {
                        // A timer that stopped would leave expired connections open.
                        OutOfMemory.check(e);
                        LOG.error("a check of access failed; please report this defect", e);
                    }
                };
        var _ = timer.scheduleWithFixedDelay(guarded, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        Api door = api;
        if (door != null) {
            door.admissions().signedTokens().close();
        }
    }
}
