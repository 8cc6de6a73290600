package io.hadron.server.api.batch;

import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchTimes;
import io.hadron.proto.batch.RecordTime;
import io.hadron.server.api.calls.RequestFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks for batches whose records retention would delete at once. Refuses timestamps that can only
 * be mistakes. Accepts the others, with an occasional warning in the log. Current clients do this
 * check themselves; it is here for older ones. Any thread.
 */
public final class RecordAgeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RecordAgeCheck.class);

    /** Younger records pass without a check: the retention of a stream is at least a second. */
    private static final long YOUNG_MS = 1_000;

    private static final long GAP_MS = 60_000;

    private final Supplier<MetadataView> metadata;
    private final LongSupplier nowMs;
    private final AtomicLong lastLogged = new AtomicLong();

    public RecordAgeCheck(Supplier<MetadataView> metadata, LongSupplier nowMs) {
        this.nowMs = nowMs;
        this.metadata = metadata;
    }

    /**
     * Checks the newest timestamp of a batch.
     *
     * @param current whether the client knows the error code INVALID_TIMESTAMP
     */
    public void check(PartitionPlace place, long newestMs, boolean current) throws RequestFailure {
        check(place, newestMs, current ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_BATCH);
    }

    /** Accepts times before 1990 too: Kafka Streams copies any event time into its changelogs. */
    public void checkForeign(PartitionPlace place, long newestMs) throws RequestFailure {
        boolean mistake = BatchTimes.isUndated(newestMs);
        if (mistake && metadata.get().featureLevel() >= FeatureLevel.FROM_KAFKA) {
            return; // the batch is kept by its arrival
        }
        check(place, newestMs, mistake ? ErrorCode.INVALID_TIMESTAMP : null);
    }

    /**
     * @param refusal the error for a time before 1990; null accepts such a time
     */
    private void check(PartitionPlace place, long newestMs, @Nullable ErrorCode refusal)
            throws RequestFailure {
        long now = nowMs.getAsLong();
        if (now - newestMs <= YOUNG_MS) {
            return;
        }
        SchemaObject.StreamInfo stream = metadata.get().stream(place.name());
        Duration kept =
                stream == null || stream.spec().timestamps().broker()
                        ? null
                        : stream.spec().retention().time();
        if (kept == null || now - newestMs <= kept.toMillis()) {
            return;
        }
        String problem = RecordTime.problemOf(newestMs);
        if (problem != null && refusal != null) {
            throw new RequestFailure(
                    refusal,
                    place + ": " + problem + ". The stream would delete the record at once");
        }
        long before = lastLogged.get();
        if (Math.abs(now - before) > GAP_MS && lastLogged.compareAndSet(before, now)) {
            LOG.warn(
                    "{} receives records of {}, but keeps records only for {}: they are deleted"
                            + " soon",
                    place,
                    Instant.ofEpochMilli(newestMs),
                    kept);
        }
    }
}
