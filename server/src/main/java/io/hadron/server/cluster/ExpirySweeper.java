package io.hadron.server.cluster;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.Expiry;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has expired tokens and sessions removed, while this node leads the cluster controller.
 *
 * @param keptFrom the clock of retention, {@link NodeClock#keptFrom}: one wrong clock must not
 *     remove every token that has an expiry
 */
public record ExpirySweeper(
        BooleanSupplier leading,
        Supplier<MetadataView> metadata,
        LongUnaryOperator keptFrom,
        CommandSender sender) {
    private static final long PERIOD_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ExpirySweeper.class);

    /** A single node believes a jump of its clock only after this time. */
    private static final long DOUBT_MS = Duration.ofHours(1).toMillis();

    public void start(ScheduledExecutorService timer) {
        var _ =
                timer.scheduleWithFixedDelay(
                        this::tick, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    /** Sends one sweep if it is due. The next tick repeats a sweep that has failed. */
    void tick() {
        if (!leading.getAsBoolean()) {
            return;
        }
        long timeMs = keptFrom.applyAsLong(DOUBT_MS);
        if (timeMs != Long.MIN_VALUE && Expiry.isDue(metadata.get(), timeMs + DOUBT_MS)) {
            var _ =
                    sender.submit(new SweepExpired(timeMs + DOUBT_MS))
                            .thenAccept(result ->
                                    LOG.debug("sweep of expired tokens and sessions: {}", result));
        }
    }
}
