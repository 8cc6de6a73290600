package io.hadron.worker.context;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.operations.work.CatchUp;
import io.hadron.worker.report.Activity;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Shows in the status of a connector or job that its reader waits for tiered storage. */
public final class TieredInput {
    private static final Duration LOOK = Duration.ofMillis(250);

    private TieredInput() {}

    /**
     * As {@link CatchUp#next}, but a wait for the tier counts neither for this timeout nor for that
     * of the turn.
     */
    public static @Nullable Message next(Reader reader, Duration timeout, Activity activity) {
        try {
            long sinceNanos = System.nanoTime();
            Message message = CatchUp.next(reader, LOOK);
            while (message == null
                    && !reader.caughtUp()
                    && System.nanoTime() - sinceNanos < timeout.toNanos()) {
                String cause = reader.waitsFor();
                if (cause != null) {
                    activity.retrying(reader, new IllegalStateException(cause + "."));
                    CallClock.exclude(() -> Thread.sleep(LOOK));
                    sinceNanos = System.nanoTime();
                }
                message = cause == null ? CatchUp.next(reader, LOOK) : reader.poll(Duration.ZERO);
            }
            return message;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("reading was interrupted");
        } finally {
            activity.recovered(reader);
        }
    }
}
