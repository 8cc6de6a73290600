package io.hadron.gateway.records;

import io.hadron.gateway.route.EventFeed;
import io.hadron.gateway.route.EventStream;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.page.Follower;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** The records of a follower as events. Each id is the cursor after its record. */
final class RecordFeed implements EventFeed {
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final int SILENT_WAITS = 4;
    private static final int RECORDS_A_FLUSH = 500;

    private final Follower follower;
    private final ReadBuffers memory;
    private final RecordJson form;
    private long left;
    private String id;
    private boolean begun;
    private int stalledWaits;
    private boolean toldOfTier;

    /** Fails if the follower's cursor has too many partitions. */
    RecordFeed(Follower follower, ReadBuffers memory, RecordJson form, long count) {
        this.follower = follower;
        this.memory = memory;
        this.form = form;
        this.left = count;
        this.id = follower.cursor().text();
    }

    @Override
    public boolean pump(EventStream out) throws IOException {
        if (!begun) {
            begun = true;
            out.id(id);
            return true;
        }
        for (int sent = 0; sent < RECORDS_A_FLUSH && left > 0; sent++) {
            if (!sendNext(out, sent == 0 ? WAIT : Duration.ZERO)) {
                if (sent == 0) {
                    idle(out);
                }
                break;
            }
        }
        return left > 0 && !Thread.currentThread().isInterrupted();
    }

    private boolean sendNext(EventStream out, Duration wait) throws IOException {
        RecordPreview record = follower.poll(wait, form);
        long lost = follower.takeLost();
        if (lost > 0) {
            out.event("lost", Map.of("offsets", lost));
        }
        if (record != null) {
            id = follower.cursor().text();
            out.data(id, record);
            left--;
            stalledWaits = 0;
        }
        return record != null;
    }

    /** An id without data spares a resuming client the records that its filter has passed. */
    private void idle(EventStream out) throws IOException {
        follower.catchUp();
        String now = follower.cursor().text();
        boolean starves = memory.hasStarved(Duration.ZERO);
        stalledWaits = now.equals(id) && (starves || follower.isBehind()) ? stalledWaits + 1 : 0;
        if (!now.equals(id)) {
            id = now;
            out.id(id);
        }
        boolean waitsForTier = follower.waitsForTier();
        if (waitsForTier && !toldOfTier) {
            out.comment("waiting for the tier; see GET /api/v1/tier");
        }
        toldOfTier = waitsForTier;
        if (stalledWaits == SILENT_WAITS && !waitsForTier) {
            out.comment(
                    starves
                            ? "waiting for memory that other HTTP requests hold"
                            : "waiting for an open transaction, a quota or a leader");
        }
    }

    @Override
    public void close() {
        follower.close();
        memory.close();
    }
}
