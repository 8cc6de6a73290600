package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * The lock of an S3 store: an object that its holder rewrites again and again. Another process
 * takes the lock after it has seen no change for a whole lease, so no clocks are compared.
 */
final class S3Lease implements AutoCloseable {
    private static final int RENEWALS_PER_LEASE = 5;
    private static final int MOST_WRITES = 4;
    private static final String WRONG_TAG = "\"" + "0".repeat(32) + "\"";

    /** The lock as it is stored. An absent one has no tag. */
    private record Stored(String tag, String text) {}

    private final S3RetryingClient calls;
    private final String key;
    private final String action;
    private final S3Location place;
    private final Duration lease;
    private final String holder = UUID.randomUUID().toString();
    private final Thread renewer =
            Thread.ofPlatform().daemon().name("backup-lock").unstarted(this::keep);
    private long version;
    private String tag = "";
    private long renewedNanos;

    /** Stores that are built on Ceph match a tag only without its quotes. */
    private boolean bareTags;

    S3Lease(S3RetryingClient calls, S3Location place, Duration lease) {
        this.calls = calls;
        this.key = place.prefix() + StoredNameRules.LOCK;
        this.action = "lock " + place.shown("");
        this.place = place;
        this.lease = lease;
    }

    synchronized void acquire(Consumer<String> say) throws IOException {
        String seen = read().tag();
        if (!seen.isEmpty()) {
            say.accept(
                    place.shown("")
                            + " is locked; waiting up to "
                            + lease.toSeconds()
                            + " s to see whether that run is alive");
        }
        for (int look = 0; look < 3 * RENEWALS_PER_LEASE && !seen.isEmpty(); look++) {
            S3Timeouts.sleep(lease.dividedBy(3 * RENEWALS_PER_LEASE));
            String now = read().tag();
            if (!now.isEmpty() && !now.equals(seen)) {
                throw StoredNameRules.locked(place.shown(""));
            }
            seen = now;
        }
        tag = seen;
        renew();
        try {
            probe();
        } catch (ObjectStore.Taken e) {
            throw e;
        } catch (IOException e) {
            close();
            throw e;
        }
        renewer.start();
    }

    /** A store that ignores conditions would let two runs overwrite each other's files. */
    private void probe() throws IOException {
        renew();
        if (write("")) {
            throw unfit("ignores If-None-Match");
        }
        if (write(WRONG_TAG)) {
            throw unfit("ignores If-Match");
        }
    }

    private IOException unfit(String fault) {
        return new IOException(
                "cannot "
                        + action
                        + ": the service "
                        + fault
                        + ", so two runs could damage the backup; use a service with conditional writes, or a directory");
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
        boolean triedBoth = false;
        for (int attempt = 1; !write(tag); attempt++) {
            Stored current = read();
            if (current.tag().isEmpty() && !tag.isEmpty()) {
                throw new IOException(
                        place.shown(StoredNameRules.LOCK) + " was deleted during the run");
            }
            if (!tag.isEmpty() && current.tag().equals(tag)) {
                bareTags = !bareTags;
                if (triedBoth) {
                    throw unfit("refuses its own ETag in If-Match");
                }
                triedBoth = true;
            } else if (current.text().startsWith(holder) && attempt < MOST_WRITES) {
                // An earlier write of this holder has lost its answer.
                tag = current.tag();
            } else {
                throw StoredNameRules.locked(place.shown(""));
            }
        }
        renewedNanos = began;
    }

    /** Returns false if the lock lacks the expected tag. An empty tag expects no lock. */
    private boolean write(String expected) throws IOException {
        var request = PutObjectRequest.builder().bucket(place.bucket()).key(key);
        if (expected.isEmpty()) {
            request.ifNoneMatch("*");
        } else {
            request.ifMatch(bareTags ? expected.replace("\"", "") : expected);
        }
        S3Body body = S3Body.of((holder + " " + ++version + "\n").getBytes(UTF_8));
        try {
            tag = required(calls.call(action, s3 -> body.put(s3, request)).eTag());
            return true;
        } catch (S3Failure e) {
            if (e.status() == 412 || e.isAbsent()) {
                return false;
            }
            throw e;
        }
    }

    private Stored read() throws IOException {
        try {
            var answer =
                    calls.call(
                            action,
                            s3 ->
                                    s3.getObjectAsBytes(
                                            request -> request.bucket(place.bucket()).key(key)));
            return new Stored(
                    required(answer.response().eTag()), new String(answer.asByteArray(), UTF_8));
        } catch (S3Failure e) {
            if (e.isAbsent()) {
                return new Stored("", "");
            }
            throw e;
        }
    }

    private String required(@Nullable String given) throws IOException {
        if (given == null || given.isEmpty()) {
            throw unfit("gives no ETag for If-Match");
        }
        return given;
    }

    private void keep() {
        while (true) {
            try {
                S3Timeouts.sleep(lease.dividedBy(RENEWALS_PER_LEASE));
                renew();
            } catch (InterruptedIOException | ObjectStore.Taken _) {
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
            calls.once(
                    action,
                    s3 -> s3.deleteObject(request -> request.bucket(place.bucket()).key(key)));
        }
    }
}
