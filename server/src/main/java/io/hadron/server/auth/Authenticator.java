package io.hadron.server.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.hadron.control.session.Identity;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.PublicIssuers;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.WarningCause;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Ground;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.config.SecurityWarning;
import io.hadron.server.oidc.KeyTrouble;
import io.hadron.server.oidc.SignedTokens;
import io.hadron.server.oidc.Verdict;
import io.hadron.server.tls.ServedCertificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks credentials against the metadata, whatever the security mode. A known token costs a few
 * hashes and lookups on the calling thread. All other work runs elsewhere, so event loops may call
 * it. Thread-safe.
 */
public final class Authenticator {
    public static final int MIN_PASSWORD = 12;
    public static final int MAX_PASSWORD = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final Refused UNKNOWN = new Refused(Refusals.UNKNOWN_TOKEN);
    private static final Pattern CHARACTERS = Pattern.compile("[\\w.-]++");

    private final Supplier<AccessView> access;
    private final Confirmations confirmations;
    private final SignedTokens signed;
    private final Clocks clocks;
    private final PasswordCheck passwords;
    private final CheckShares shares = new CheckShares();
    private final CertificateIssuers certificates = new CertificateIssuers();

    public Authenticator(
            Supplier<AccessView> access,
            Confirmations confirmations,
            SignedTokens signed,
            HashQueue hashes,
            Clocks clocks) {
        this.access = access;
        this.confirmations = confirmations;
        this.signed = signed;
        this.clocks = clocks;
        // A method reference would link Argon2 at the start of every node.
        this.passwords =
                new PasswordCheck(
                        access,
                        confirmations,
                        clocks,
                        hashes,
                        (password, hash) -> Argon2.matches(password, hash));
    }

    /**
     * Checks credentials. The result never fails, and may complete on any thread.
     *
     * @param host the caller's address without the port
     */
    public CompletableFuture<Authentication> check(Credentials credentials, String host) {
        return completedFuture(credentials)
                .thenCompose(given -> byKind(given, host))
                .thenApply(result -> asItself(credentials.actsAs(), result))
                .exceptionally(defect -> {
                    LOG.error("the check of credentials from {} met a defect", host, defect);
                    return new Refused(
                            Refusals.notReady("the node could not check the credentials"));
                });
    }

    private static Authentication asItself(String name, Authentication result) {
        return result instanceof Accepted caller
                        && !name.isEmpty()
                        && !caller.identity().answersTo(name)
                ? new Refused(Refusals.OTHER_NAME)
                : result;
    }

    private CompletableFuture<Authentication> byKind(Credentials credentials, String host) {
        ScramClaim claim = credentials.scram();
        if (claim != null) {
            Authentication known = scram(claim);
            return known instanceof Accepted
                    ? completedFuture(known)
                    : shares.run(host, () -> onceConfirmed(() -> completedFuture(scram(claim))));
        }
        if (credentials.secret().size() > AccessTokens.MAX_BYTES) {
            return completedFuture(new Refused(Refusals.TOO_LONG));
        }
        String secret = credentials.secret().toStringUtf8();
        if (credentials.isPassword()) {
            return shares.run(host, () -> passwords.check(credentials.user(), secret, host));
        } else if (secret.isEmpty()
                && !credentials.certificates().isEmpty()
                && expectsCertificates()) {
            return shares.run(host, () -> certificate(credentials.certificates()));
        } else if (secret.isEmpty()) {
            return completedFuture(
                    credentials.nodeKey() ? Accepted.NODE : new Refused(Refusals.NO_TOKEN));
        } else if (!CHARACTERS.matcher(secret).matches()) {
            return completedFuture(new Refused(Refusals.NOT_ALONE));
        } else if (secret.startsWith(AccessTokens.PREFIX)) {
            return drawnToken(TokenHash.of(AccessTokens.hash(secret)), host);
        }
        return SignedTokens.looksSigned(secret)
                ? shares.run(host, () -> byIssuers(view -> verify(secret, view)))
                : completedFuture(UNKNOWN);
    }

    private Authentication scram(ScramClaim claim) {
        AccessView view = access.get();
        TokenInfo token = claim.tokenIn(view);
        if (token != null) {
            return lookUp(token.hash());
        }
        // An unknown name stays out of the audit trail, because it may be a secret.
        TokenInfo named = view.token(claim.name());
        return new Refused(Refusals.WRONG_SCRAM, named == null ? "" : named.ref().toString());
    }

    private CompletableFuture<Authentication> drawnToken(TokenHash plain, String host) {
        TokenHash hash = StoredSecret.find(access.get(), plain);
        Authentication known = lookUp(hash);
        return !known.equals(UNKNOWN)
                ? completedFuture(known)
                : shares.run(
                        host,
                        () ->
                                onceConfirmed(() ->
                                        completedFuture(
                                                lookUp(StoredSecret.find(access.get(), plain)))));
    }

    /** Looks again before a refusal: the token or its issuer may have been made a moment ago. */
    private CompletableFuture<Authentication> onceConfirmed(
            Supplier<CompletableFuture<Authentication>> again) {
        return confirmations
                .confirm()
                .thenCompose(confirmed ->
                        confirmed
                                ? again.get()
                                : completedFuture(new Refused(Refusals.UNCONFIRMED)));
    }

    /** Finds a token or a session in the metadata that this node has now. */
    public Authentication lookUp(TokenHash hash) {
        AccessView view = access.get();
        long now = clocks.wall().millis();
        TokenInfo token = view.token(hash);
        if (token != null) {
            return token.isExpired(now)
                    ? new Refused(
                            Refusals.expired(token.expiresMs()),
                            "Token/" + token.name(),
                            Ground.ENDED)
                    : new Accepted(
                            Identity.token(token.name(), token.roles()),
                            new Proof.Token(token),
                            token.expiresMs());
        }
        SessionInfo session = view.session(hash);
        if (session == null) {
            return view.wasRevoked(hash)
                    ? new Refused(Refusals.UNKNOWN_TOKEN, "", Ground.ENDED)
                    : UNKNOWN;
        }
        // An older node may have started this session for a stranger.
        IssuerInfo issuer =
                session.owner().kind() == Kind.ISSUER ? view.issuer(session.owner().name()) : null;
        if (issuer != null && PublicIssuers.admitsAnybody(issuer.spec())) {
            return new Refused(Refusals.OPEN_ISSUER, issuer.ref().toString());
        }
        return session.isExpired(now)
                ? new Refused(Refusals.expired(session.expiresMs()), "", Ground.ENDED)
                : new Accepted(identityOf(session), new Proof.Session(hash), session.expiresMs());
    }

    private static Identity identityOf(SessionInfo session) {
        SessionOwner owner = session.owner();
        if (owner.kind() == Kind.ISSUER) {
            return Identity.subject(owner.name(), owner.subject(), session.roles());
        }
        return owner.kind() == Kind.USER
                ? Identity.user(owner.name(), session.roles())
                : Identity.token(owner.name(), session.roles());
    }

    /** Returns true while an Issuer has the authorities of client certificates. */
    public boolean expectsCertificates() {
        return !CertificateIssuers.in(access.get()).isEmpty();
    }

    public List<X509Certificate> certificateAuthorities() {
        return certificates.authorities(access.get());
    }

    private CompletableFuture<Authentication> certificate(List<X509Certificate> chain) {
        return byIssuers(view ->
                CompletableFuture.supplyAsync(
                        () -> certificates.check(chain, view, clocks.wall().instant()),
                        Thread::startVirtualThread));
    }

    /** Checks once more before a refusal, if the issuers have changed a moment ago. */
    private CompletableFuture<Authentication> byIssuers(
            Function<AccessView, CompletableFuture<Authentication>> check) {
        AccessView first = access.get();
        return check.apply(first)
                .thenCompose(result -> {
                    if (result instanceof Refused refused
                            && refused.failure().getCode() == ErrorCode.UNAUTHORIZED.number()) {
                        return onceConfirmed(() ->
                                access.get().version() == first.version()
                                        ? completedFuture(result)
                                        : check.apply(access.get()));
                    }
                    return completedFuture(result);
                });
    }

    private CompletableFuture<Authentication> verify(String token, AccessView view) {
        Map<String, IssuerSpec> issuers = issuersOf(view);
        return issuers.isEmpty()
                ? completedFuture(UNKNOWN)
                : signed.verify(token, issuers).thenApply(verdict -> of(verdict, view));
    }

    /** Fetches the keys of all issuers ahead of their first use. Does not block. */
    public void refreshIssuers() {
        signed.refresh(issuersOf(access.get()));
    }

    /**
     * Describes the Issuers that need an administrator.
     *
     * @param ports the certificates of the ports for clients
     */
    public List<SecurityWarning> issuerWarnings(List<ServedCertificate> ports) {
        List<SecurityWarning> all =
                new ArrayList<>(
                        certificates.warnings(access.get(), ports, clocks.wall().instant()));
        for (IssuerInfo issuer : access.get().issuers()) {
            KeyTrouble trouble = signed.troubleOf(issuer.spec());
            if (trouble != null) {
                all.add(
                        new SecurityWarning(
                                trouble.hasOldKeys()
                                        ? WarningCause.ISSUER_WITH_OLD_KEYS
                                        : WarningCause.ISSUER_WITHOUT_KEYS,
                                issuer.ref().name(),
                                issuer.ref() + " lacks keys: " + trouble.text(),
                                "check the Issuer and its provider, or put the key set into spec.keys"));
            }
            if (PublicIssuers.admitsAnybody(issuer.spec())) {
                all.add(
                        new SecurityWarning(
                                WarningCause.OPEN_ISSUER,
                                issuer.ref().name(),
                                issuer.ref() + " is too wide: " + PublicIssuers.FAULT,
                                PublicIssuers.REMEDY));
            }
        }
        return all;
    }

    /** Drops the keys of issuers that were changed or deleted. */
    public void forgetOldIssuers() {
        signed.retain(issuersOf(access.get()));
        certificates.retain(access.get());
    }

    private static Map<String, IssuerSpec> issuersOf(AccessView view) {
        Map<String, IssuerSpec> issuers = new TreeMap<>();
        view.issuers().forEach(issuer -> issuers.put(issuer.name(), issuer.spec()));
        issuers.values().removeIf(IssuerSpec::signsCertificates);
        return issuers;
    }

    private static Authentication of(Verdict verdict, AccessView view) {
        return switch (verdict) {
            case Verdict.Accepted token -> {
                IssuerInfo issuer = Objects.requireNonNull(view.issuer(token.issuer()));
                yield new Accepted(
                        Identity.subject(token.issuer(), token.subject(), token.roles())
                                .heldBy(token.person()),
                        new Proof.Signed(issuer, token.subject()),
                        token.expires().toEpochMilli());
            }
            case Verdict.Refused(String reason) -> badSignedToken(reason);

            case Verdict.Unavailable(String reason) ->
                    new Refused(Refusals.notReady(reason), "", Ground.ISSUER);
        };
    }

    private static Refused badSignedToken(String reason) {
        return new Refused(
                Refusals.unauthorized(
                        reason,
                        "Get a new token from the provider. If it fails too, ask an administrator to compare it with the Issuer."),
                "",
                Ground.ISSUER);
    }
}
