package io.hadron.kafka.net;

import io.hadron.server.network.Text;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why connections were closed. Strangers can cause the lines, so their rate is limited. */
final class CloseLog {
    static final int BURST = 20;
    private static final Logger LOG = LoggerFactory.getLogger(CloseLog.class);
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanos;
    private long paidUntil;
    private long count;
    private long skipped;

    CloseLog(LongSupplier nanos) {
        this.nanos = nanos;
        this.paidUntil = nanos.getAsLong();
    }

    synchronized void closed(String client, String cause) {
        count++;
        long now = nanos.getAsLong();
        long ahead = Math.max(0, paidUntil - now);
        if (ahead >= BURST * GAP_NANOS) {
            skipped++;
            return;
        }
        paidUntil = now + ahead + GAP_NANOS;
        LOG.info(
                "closing {} on the Kafka port: {}{}",
                client,
                Text.escape(cause, 500),
                skipped == 0 ? "" : " (" + skipped + " more were closed without a line)");
        skipped = 0;
    }

    synchronized long count() {
        return count;
    }
}
