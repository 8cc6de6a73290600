package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.auth.Authentication;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.auth.Confirmations;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.NextSweep;
import io.hadron.server.auth.Proof;
import io.hadron.server.auth.ScramClaim;
import io.hadron.server.config.SecurityWarning;
import io.hadron.server.oidc.SignedTokens;
import io.hadron.server.tls.CertificateCallers;
import io.hadron.server.tls.PortTls;
import io.hadron.server.tls.ServedCertificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits the callers of all protocols as the security mode says, and ends their access when their
 * credentials expire or are revoked. Thread-safe; no method blocks.
 */
public final class Admissions {
    private final Api api;
    private final AuthParts parts;
    private final NextSweep nextSweep;
    private final Map<ApiConnection, Pass> passes = new ConcurrentHashMap<>();
    private final List<ServedCertificate> certifiedPorts = new CopyOnWriteArrayList<>();
    private final AtomicLong checkedVersion = new AtomicLong(-1);
    private final LongAdder refused = new LongAdder();
    private final LongAdder lapsed = new LongAdder();

    Admissions(Api api, AuthParts parts) {
        this.api = api;
        this.parts = parts;
        this.nextSweep = new NextSweep(parts.clocks);
    }

    /**
     * Authenticates a new connection.
     *
     * @param method names the step in the audit trail, such as {@code HELLO}
     * @param disconnect tells the client the failure and closes its socket; called on any thread
     */
    public CompletableFuture<Admission> admit(
            Caller stranger, String method, Credentials credentials, Consumer<Failure> disconnect) {
        return identify(stranger, method, credentials)
                .thenApply(result ->
                        switch (result) {
                            case Accepted accepted ->
                                    enter(
                                            stranger.as(accepted.identity()),
                                            method,
                                            accepted,
                                            disconnect);
                            case Refused refusal -> new Admission.Denied(refusal.failure());
                        });
    }

    /**
     * Checks a single request that has no connection at the door. Completes with the refusal, if
     * there is one.
     */
    public CompletableFuture<Optional<Failure>> refusal(
            Caller stranger, String method, Credentials credentials, Needs needs, boolean plain) {
        return visit(stranger, method, credentials, plain)
                .thenApply(result ->
                        switch (result) {
                            case Accepted accepted ->
                                    Optional.ofNullable(
                                            new Checkpoint(
                                                            api,
                                                            stranger.as(accepted.identity()),
                                                            new Channels())
                                                    .refusal(method, needs));
                            case Refused refusal -> Optional.of(refusal.failure());
                        });
    }

    /** Authenticates and audits a caller that keeps no connection at the door. */
    public CompletableFuture<Authentication> visit(
            Caller stranger, String method, Credentials credentials, boolean plain) {
        return identify(stranger, method, credentials)
                .thenApply(result -> {
                    if (result instanceof Accepted accepted) {
                        Caller caller = stranger.as(accepted.identity());
                        if (!(accepted.proof() instanceof Proof.None)) {
                            api.audit().record(AuditEvent.login(caller, method));
                        }
                        if (plain) {
                            notePlain(caller, method);
                        }
                    }
                    return result;
                });
    }

    /** Checks the credentials for a session or a renewal, which must be right in every mode. */
    public CompletableFuture<Authentication> prove(
            Caller caller, String method, Credentials credentials) {
        return judge(caller, method, credentials, true);
    }

    private CompletableFuture<Authentication> identify(
            Caller stranger, String method, Credentials credentials) {
        // A login with a wrong password must fail in every mode.
        return judge(
                stranger,
                method,
                credentials,
                credentials.isPassword() || credentials.scram() != null);
    }

    /** Returns the node's signature for a login by SCRAM, or null unless the claim holds now. */
    public byte @Nullable [] sign(ScramClaim claim) {
        return claim.signature(parts.access.get());
    }

    /** The one door: the credentials of every entrance pass here. */
    private CompletableFuture<Authentication> judge(
            Caller stranger, String method, Credentials credentials, boolean strict) {
        return parts.authenticator
                .check(credentials, stranger.host())
                .thenApply(result -> {
                    switch (result) {
                        case Accepted accepted -> parts.uses.note(accepted.proof());
                        case Refused refusal
                                when strict
                                        || !refusal.ground().isToleratedIn(parts.config.mode()) ->
                                noteRefusal(stranger, method, refusal);
                        case Refused refusal -> {
                            tolerate(stranger, method, refusal.failure());
                            return Accepted.ANONYMOUS;
                        }
                    }
                    return result;
                });
    }

    public Admission enter(
            Caller caller, String method, Accepted accepted, Consumer<Failure> disconnect) {
        ApiConnection connection = api.connect(caller);
        Failure excess = connection.excess();
        if (excess != null) {
            connection.close();
            api.audit().record(AuditEvent.refusal(caller, method, List.of(), excess));
            return new Admission.Denied(excess);
        }
        Pass pass = new Pass(connection, accepted, parts.clocks, disconnect);
        passes.put(connection, pass);
        if (!(accepted.proof() instanceof Proof.None)) {
            api.audit().record(AuditEvent.login(caller, method));
            check(pass); // a revocation may have missed the new pass
        }
        return new Admission.Admitted(
                connection, accepted.expiresInMs(parts.clocks.wall().millis()));
    }

    public void renew(ApiConnection connection, Accepted next) throws RequestFailure {
        Pass pass = passes.get(connection);
        if (pass == null) {
            // No revocation would reach the new identity.
            throw new RequestFailure(ErrorCode.CONNECTION_LOST, "the connection has ended");
        }
        pass.replace(next);
        api.audit().record(AuditEvent.login(pass.caller(), "AUTHENTICATE"));
        check(pass); // a revocation may have missed the new token
    }

    /**
     * Notes a connection without TLS, which the mode {@code required} refuses where TLS is set up.
     */
    public void notePlain(Caller caller, String method) {
        if (parts.offersTls.test(caller.listener())) {
            tolerate(caller, method, Failures.of(ErrorCode.UNAUTHORIZED, "plain connection"));
        }
    }

    /** Lets client certificates name callers on a port. Must precede its first connection. */
    public void acceptCertificatesOn(PortTls port) {
        port.expect(certificateCallers());
        ServedCertificate served = port.certificate();
        if (served != null) {
            certifiedPorts.add(served);
        }
    }

    /** Describes the Issuers that need an administrator. */
    List<SecurityWarning> issuerWarnings() {
        return parts.authenticator.issuerWarnings(certifiedPorts);
    }

    private CertificateCallers certificateCallers() {
        return new CertificateCallers() {
            @Override
            public boolean areExpected() {
                return parts.authenticator.expectsCertificates();
            }

            @Override
            public List<X509Certificate> authorities() {
                return parts.authenticator.certificateAuthorities();
            }

            @Override
            public long version() {
                return parts.access.get().version();
            }

            @Override
            public void refused(String address, String reason) {
                noteRefusal(
                        new Caller(0, "", address),
                        "TLS",
                        new Refused(Failures.of(ErrorCode.UNAUTHORIZED, reason)));
            }
        };
    }

    /** Counts and audits a failed login. */
    public void noteRefusal(Caller caller, String method, Refused refusal) {
        refused.increment();
        AuditEvent event = AuditEvent.failedLogin(caller, method, refusal.failure());
        api.audit().record(refusal.object().isEmpty() ? event : event.about(refusal.object()));
    }

    private void tolerate(Caller caller, String method, Failure failure) {
        if (parts.config.mode() == SecurityMode.MIXED) {
            api.wouldRefuse().note(caller, method, failure.getMessage());
            api.audit().record(AuditEvent.wouldRefuse(caller, method, List.of(), failure));
        }
    }

    /**
     * Returns the pass of a connection. A connection that the node made for itself has no
     * credentials.
     */
    Pass passOf(ApiConnection connection) {
        Pass pass = passes.get(connection);
        return pass != null
                ? pass
                : new Pass(
                        connection,
                        new Accepted(connection.caller().identity(), new Proof.None(), 0),
                        parts.clocks,
                        _ -> {});
    }

    void closed(ApiConnection connection) {
        passes.remove(connection);
    }

    /** Called on each change of the metadata. */
    void changed() {
        nextSweep.atOnce();
        long version = parts.access.get().version();
        if (checkedVersion.getAndSet(version) != version) {
            api.handlers.virtualThreads.execute(() -> {
                checkAll();
                parts.authenticator.forgetOldIssuers();
            });
        }
    }

    /**
     * Ends expired connections, and stores the uses of tokens. An open connection counts as a use.
     */
    public void tick() {
        if (nextSweep.begin()) {
            sweep();
        }
        parts.uses.flush();
        if (parts.config.mode() != SecurityMode.OPEN) {
            parts.authenticator.refreshIssuers();
        }
    }

    private void sweep() {
        try {
            for (Pass pass : passes.values()) {
                check(pass);
                parts.uses.note(pass.accepted().proof());
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            nextSweep.atOnce(); // the expiries of the remaining passes are not noted
            throw e;
        }
    }

    /** Returns when no connection has credentials that this node knows to be invalid. */
    void checkAll() {
        passes.values().forEach(this::check);
    }

    /** Returns when no channel is open without its right. */
    void checkChannels() {
        api.connections().forEach(ApiConnection::checkAgain);
    }

    private void check(Pass pass) {
        synchronized (pass) {
            Failure lapse = pass.lapse(parts.access.get());
            if (lapse == null) {
                nextSweep.notAfter(pass.expiry());
                return;
            }
            lapsed.increment();
            api.audit().record(AuditEvent.refusal(pass.caller(), "CONNECTION", List.of(), lapse));
            pass.end(lapse);
        }
    }

    /** Returns the number of credentials that were refused. */
    public long refused() {
        return refused.sum();
    }

    /** Returns the number of connections that were closed because their credentials had ended. */
    public long lapsed() {
        return lapsed.sum();
    }

    public Confirmations confirmations() {
        return parts.confirmations;
    }

    public SignedTokens signedTokens() {
        return parts.signedTokens;
    }
}
