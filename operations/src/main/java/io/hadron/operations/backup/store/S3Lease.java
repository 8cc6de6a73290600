package io.hadron.operations.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.backup.store.S3Http.Answer;
import io.hadron.operations.backup.store.S3Request.Body;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The lock of an S3 store: an object that its holder rewrites again and again. Another process
 * takes the lock after it has seen no change for a whole lease, so no clocks are compared.
 */
final class S3Lease implements AutoCloseable {
    private static final int RENEWALS_PER_LEASE = 5;

    private final S3Http http;
    private final S3Place place;
    private final Duration lease;
    private final String holder = UUID.randomUUID().toString();
    private final Thread renewer =
            Thread.ofPlatform().daemon().name("backup-lock").unstarted(this::keep);
    private long version;
    private String tag = "";
    private long renewedNanos;

    S3Lease(S3Http http, S3Place place, Duration lease) {
        this.http = http;
        this.place = place;
        this.lease = lease;
    }

    synchronized void acquire(Consumer<String> say) throws IOException {
        String seen = tagOf(read());
        if (!seen.isEmpty()) {
            say.accept(
                    place.shown("")
                            + " is locked; waiting up to "
                            + lease.toSeconds()
                            + " s to see whether that run is alive");
        }
        for (int look = 0; look < 3 * RENEWALS_PER_LEASE && !seen.isEmpty(); look++) {
            S3Times.sleep(lease.dividedBy(3 * RENEWALS_PER_LEASE));
            String now = tagOf(read());
            if (!now.isEmpty() && !now.equals(seen)) {
                throw StoreNames.locked(place.shown(""));
            }
            seen = now;
        }
        tag = seen;
        renew();
        renewer.start();
    }

    /**
     * Fails if another process has taken the lock, which is possible after a pause or an outage.
     */
    synchronized void confirm() throws IOException {
        if (!isFresh()) {
            renew();
        }
    }

    private boolean isFresh() {
        return System.nanoTime() - renewedNanos < lease.toNanos() / 2;
    }

    private synchronized void renew() throws IOException {
        long began = System.nanoTime();
        Answer answer = write();
        if (isOutdated(answer)) {
            // An earlier write of this holder may have lost its answer.
            Answer current = read();
            if (current.isAbsent() && !tag.isEmpty()) {
                throw new IOException(place.shown(StoreNames.LOCK) + " was deleted during the run");
            }
            if (!current.isAbsent()
                    && UTF_8.decode(current.ok().body()).toString().startsWith(holder)) {
                tag = tagOf(current);
                answer = write();
            }
        }
        if (isOutdated(answer)) {
            throw StoreNames.locked(place.shown(""));
        }
        tag = tagOf(answer);
        renewedNanos = began;
    }

    private static boolean isOutdated(Answer answer) {
        return answer.status() == 412 || answer.isAbsent();
    }

    private Answer write() throws IOException {
        Map<String, String> condition =
                tag.isEmpty() ? Map.of("if-none-match", "*") : Map.of("if-match", tag);
        return http.send(
                request(
                        "PUT",
                        condition,
                        Body.of((holder + " " + ++version + "\n").getBytes(UTF_8))));
    }

    private Answer read() throws IOException {
        return http.send(request("GET", Map.of(), Body.NONE));
    }

    private static String tagOf(Answer answer) throws IOException {
        return answer.isAbsent() ? "" : answer.ok().header("etag");
    }

    private S3Request request(String method, Map<String, String> headers, Body body)
            throws IOException {
        return new S3Request(
                "lock " + place.shown(""), method, place.url(StoreNames.LOCK), headers, body);
    }

    private void keep() {
        while (true) {
            try {
                S3Times.sleep(lease.dividedBy(RENEWALS_PER_LEASE));
                renew();
            } catch (InterruptedIOException | BackupStore.Taken _) {
                return;
            } catch (IOException _) {
                // The next change of the store confirms the lock, and reports the failure.
            }
        }
    }

    @Override
    public void close() {
        renewer.interrupt();
        // A run that is stopped by an interrupt frees its lock too.
        boolean interrupted = Thread.interrupted();
        try {
            renewer.join();
            release();
        } catch (InterruptedException _) {
            interrupted = true;
        } catch (IOException _) {
            // The next run waits for the lease.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void release() throws IOException {
        if (isFresh()) {
            http.sendOnce(request("DELETE", Map.of(), Body.NONE));
        }
    }
}
