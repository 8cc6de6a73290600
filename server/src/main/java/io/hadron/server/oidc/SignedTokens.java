package io.hadron.server.oidc;

import io.hadron.core.model.IssuerSpec;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies signed tokens, and keeps the keys of their issuers. Starts no thread and loads no
 * library before its first use. Thread-safe; no method blocks.
 */
public final class SignedTokens implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SignedTokens.class);
    private static final int MAX_QUEUED = 1_024;

    /** Clients wait five seconds for the answer to their greeting. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Verdict BUSY =
            new Verdict.Unavailable("the node is too busy to check signed tokens");

    private final InstantSource clock;
    private final Duration patience;
    private final Map<KeySource, IssuerKeys> keys = new ConcurrentHashMap<>();
    private volatile @Nullable Path folder;

    /** One thread, so that a flood of tokens takes at most one processor. */
    private final ThreadPoolExecutor checker =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new LinkedBlockingQueue<>(MAX_QUEUED),
                    Thread.ofPlatform().name("signed-tokens").daemon().factory());

    public SignedTokens(InstantSource clock) {
        this(clock, PATIENCE);
    }

    SignedTokens(InstantSource clock, Duration patience) {
        this.clock = clock;
        this.patience = patience;
    }

    /** Keeps the keys in this folder across restarts. Must precede the first use. */
    public void saveKeysIn(Path directory) {
        folder = directory;
    }

    /** Tells a JSON Web Token from Hadron's own tokens, which have no dot. */
    public static boolean looksSigned(String token) {
        return token.indexOf('.') >= 0;
    }

    /**
     * Checks a token within four seconds. The result never fails.
     *
     * @param issuers the Issuer documents by name; must not change
     */
    public CompletableFuture<Verdict> verify(String token, Map<String, IssuerSpec> issuers) {
        return CompletableFuture.completedFuture(token)
                .thenComposeAsync(text -> check(text, issuers), checker)
                .exceptionally(SignedTokens::unchecked)
                .completeOnTimeout(BUSY, patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Verdict> check(String text, Map<String, IssuerSpec> issuers) {
        SignedToken token;
        try {
            token = SignedToken.parse(text);
        } catch (ParseException e) {
            return CompletableFuture.completedFuture(
                    new Verdict.Refused("the token " + e.getMessage()));
        }
        Map.Entry<String, IssuerSpec> issuer = token.claims().issuerAmong(issuers);
        if (issuer == null) {
            return CompletableFuture.completedFuture(
                    new Verdict.Refused(
                            "no Issuer has exactly the token's claim 'iss' as its spec.issuer"));
        }
        IssuerKeys known = keysOf(issuer.getValue());
        if (known.isRecent() && token.isSignedBy(known.current())) {
            return CompletableFuture.completedFuture(admit(token, issuer));
        }
        return known.lookFor(token.keyId(), patience.dividedBy(2))
                .thenApplyAsync(
                        _ -> {
                            Verdict objection = known.objectionTo(token);
                            return objection != null ? objection : admit(token, issuer);
                        },
                        checker);
    }

    private Verdict admit(SignedToken token, Map.Entry<String, IssuerSpec> issuer) {
        return token.claims().judge(issuer.getKey(), issuer.getValue(), clock.instant());
    }

    private static Verdict unchecked(Throwable failure) {
        if (failure.getCause() instanceof RejectedExecutionException) {
            return BUSY;
        }
        LOG.error("the check of a signed token met a defect", failure);
        return new Verdict.Unavailable("the token could not be checked; see the node's log");
    }

    private IssuerKeys keysOf(IssuerSpec issuer) {
        Path directory = folder;
        return keys.computeIfAbsent(
                KeySource.of(issuer),
                source ->
                        new IssuerKeys(
                                source,
                                clock,
                                directory == null || source.holdsKeys()
                                        ? null
                                        : new SavedKeys(directory, source, clock)));
    }

    /** Forgets the keys of all other issuers. */
    public void retain(Map<String, IssuerSpec> issuers) {
        Set<KeySource> wanted =
                issuers.values().stream().map(KeySource::of).collect(Collectors.toSet());
        keys.forEach((source, known) -> {
            if (!wanted.contains(source) && keys.remove(source, known)) {
                known.forget();
            }
        });
    }

    /**
     * Starts the downloads that are due. Called regularly, so that a node has the keys before an
     * outage, and reports a wrong address before a caller meets it.
     */
    public void refresh(Map<String, IssuerSpec> issuers) {
        retain(issuers);
        issuers.values().forEach(issuer -> keysOf(issuer).refreshIfDue());
    }

    /** Describes each issuer whose last download brought no keys, for operators. */
    public List<String> troubles() {
        return keys.values().stream()
                .map(IssuerKeys::trouble)
                .filter(Objects::nonNull)
                .map(KeyTrouble::text)
                .sorted()
                .toList();
    }

    /** Returns the entry of {@link #troubles} for one issuer, or null. */
    public @Nullable KeyTrouble troubleOf(IssuerSpec issuer) {
        IssuerKeys known = keys.get(KeySource.of(issuer));
        return known == null ? null : known.trouble();
    }

    @Override
    public void close() {
        checker.shutdown();
    }
}
