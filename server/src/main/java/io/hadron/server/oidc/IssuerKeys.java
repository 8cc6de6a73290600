package io.hadron.server.oidc;

import com.nimbusds.jose.jwk.JWK;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of one issuer. A download replaces them all; a failed one keeps them. Thread-safe. */
final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** No token makes the node ask the issuer more often. */
    private static final long PAUSE_MS = 10_000;

    /** A key that the issuer has removed works for about this long. */
    private static final long REFRESH_MS = 60_000;

    private static final Duration DOWNLOAD_TIME = Duration.ofSeconds(20);
    private static final int MAX_WAITING = 1_024;
    private static final int MAX_SOUGHT = 128;

    private final KeySource source;
    private final InstantSource clock;
    private final @Nullable SavedKeys saved;

    /** For each key id that tokens named in vain, the number of downloads begun before. */
    private final SequencedMap<String, Long> sought = new LinkedHashMap<>();

    private volatile List<JWK> keys = List.of();
    private @Nullable CompletableFuture<Void> running;
    private @Nullable NoKeysException failure;
    private long begun;
    private long lastGood;
    private long endedMs;

    IssuerKeys(KeySource source, InstantSource clock, @Nullable SavedKeys saved) {
        this.source = source;
        this.clock = clock;
        this.saved = saved;
    }

    List<JWK> current() {
        return keys;
    }

    /** False if the issuer was not asked for a while, and may have removed a key. */
    synchronized boolean isRecent() {
        return ageMs() < 2 * REFRESH_MS;
    }

    /** A clock that was set back must not stop the downloads. */
    private long ageMs() {
        return Math.abs(clock.millis() - endedMs);
    }

    synchronized void refreshIfDue() {
        downloadAfter(failure == null && !keys.isEmpty() ? REFRESH_MS : PAUSE_MS);
    }

    /** Downloads the keys if the pause allows it. Completes when waiting is of no further use. */
    synchronized CompletableFuture<Void> lookFor(String keyId, Duration patience) {
        seek(keyId, begun);
        downloadAfter(PAUSE_MS);
        return running == null || running.getNumberOfDependents() >= MAX_WAITING
                ? CompletableFuture.completedFuture(null)
                : running.copy()
                        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void seek(String keyId, long downloads) {
        sought.putIfAbsent(keyId, downloads);
        if (sought.size() > MAX_SOUGHT) {
            sought.pollFirstEntry();
        }
    }

    /** Returns null if one of the keys has signed the token. */
    synchronized @Nullable Verdict objectionTo(SignedToken token) {
        if (token.isSignedBy(keys)) {
            return null;
        }
        if (keys.stream().anyMatch(token::names)) {
            return new Verdict.Refused("the token's signature is wrong");
        }
        if (source.holdsKeys() && lastGood > 0) {
            return new Verdict.Refused(
                    "the token is signed with a key that spec.keys of its Issuer lacks, or that is too weak");
        }
        if (sought.getOrDefault(token.keyId(), begun) < lastGood) {
            return new Verdict.Refused(
                    "the token is signed with a key that its issuer does not publish, or that is too weak");
        }
        // The issuer may have added the key after the last download.
        return new Verdict.Unavailable(
                failure != null
                        ? "the node cannot get the keys of the token's issuer: " + failure.summary()
                        : running != null
                                ? "the node waits for the keys of the token's issuer"
                                : "the node does not know the token's key, and asks its issuer at most every ten seconds");
    }

    synchronized @Nullable KeyTrouble trouble() {
        String text = troubleText();
        return text == null ? null : new KeyTrouble(text, !keys.isEmpty());
    }

    private synchronized @Nullable String troubleText() {
        if (failure == null) {
            return lastGood > 0 && keys.isEmpty()
                    ? (source.holdsKeys() ? "spec.keys has" : source.issuer() + " publishes")
                            + " no key for RS256, PS256 or ES256; its tokens do not work"
                    : null;
        }
        return "cannot get the keys of "
                + source.issuer()
                + ": "
                + failure.getMessage()
                + (keys.isEmpty() ? "; its tokens do not work" : "; the known keys stay in use");
    }

    void forget() {
        if (saved != null) {
            Thread.ofVirtual().name("issuer-keys").start(saved::drop);
        }
    }

    private void downloadAfter(long pauseMs) {
        if (running == null && (begun == 0 || ageMs() >= pauseMs)) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            running = done;
            boolean first = begun++ == 0;
            Thread.ofPlatform().name("issuer-keys").daemon().start(() -> download(first, done));
        }
    }

    private void download(boolean first, CompletableFuture<Void> done) {
        try {
            if (first && saved != null) {
                // They are not recent, so tokens still wait a moment for this download.
                keys = saved.read();
            }
            List<JWK> found = KeyDownload.run(source, DOWNLOAD_TIME);
            replace(found);
            if (saved != null) {
                saved.write(found);
            }
        } catch (NoKeysException e) {
            failed(e);
        } catch (RuntimeException e) {
            failed(new NoKeysException("the download failed", e.toString()));
        } finally {
            ended();
            done.complete(null);
        }
    }

    private synchronized void replace(List<JWK> found) {
        if (failure != null || !found.equals(keys)) {
            LOG.info("got {} keys of {}", found.size(), source.issuer());
        }
        // Tokens of a removed key are refused without a further download.
        keys.stream().map(JWK::getKeyID).filter(Objects::nonNull).forEach(id -> seek(id, 0));
        keys = found;
        failure = null;
        lastGood = begun;
    }

    private synchronized void failed(NoKeysException cause) {
        boolean news = failure == null || !failure.summary().equals(cause.summary());
        failure = cause;
        if (news) {
            LOG.warn("{}", troubleText());
        }
    }

    private synchronized void ended() {
        running = null;
        endedMs = clock.millis();
    }
}
