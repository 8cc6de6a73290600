package io.hadron.storage.rocksdb;

import io.hadron.storage.Batches;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import java.io.PrintStream;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;

/**
 * Fills logs that are trimmed soon, and one that never is. A little of that one is in every file,
 * so it has to be written anew all the time. Each line that it tells is a word, a group and an
 * offset.
 */
final class TrimmedLoad {
    static final int GROUPS = 5;

    /** Never trimmed. */
    static final int KEPT = 4;

    /** Up to here it is acknowledged. */
    static final String APPENDED = "appended";

    /** Up to here it may be trimmed from now on. */
    static final String TRIMMING = "trimming";

    /** Up to here the trim is acknowledged. */
    static final String TRIMMED = "trimmed";

    private static final int MOST = 20;
    private static final int LEAST = 5;

    private TrimmedLoad() {}

    /** The only batch that can be at this offset. */
    static StoreOp.Append batch(int group, long offset) {
        int payload = group == KEPT ? 2_000 : 100_000;
        // Makes bytes several times faster than a plain Random.
        Random random = Random.from(new SplittableRandom(offset * GROUPS + group));
        return Batches.append(group, offset, 1, payload, random);
    }

    static void run(RocksStore store, PrintStream out) throws InterruptedException {
        Semaphore room = new Semaphore(16);
        long[] ends = new long[GROUPS];
        long[] lows = new long[GROUPS];
        for (int group = 0; group < GROUPS; group++) {
            ends[group] = store.bounds(group).end();
            lows[group] = store.bounds(group).lowMark();
        }
        for (int turn = 0; true; turn++) {
            int group = turn % GROUPS;
            long end = ends[group] + 1;
            room.acquire();
            submit(
                    store,
                    batch(group, ends[group]),
                    () -> {
                        out.println(APPENDED + " " + group + " " + end);
                        room.release();
                    });
            ends[group] = end;
            if (group != KEPT && end - lows[group] > MOST) {
                long low = end - LEAST;
                lows[group] = low;
                out.println(TRIMMING + " " + group + " " + low);
                submit(
                        store,
                        new StoreOp.TrimPrefix(group, low),
                        () -> out.println(TRIMMED + " " + group + " " + low));
            }
        }
    }

    private static void submit(RocksStore store, StoreOp op, Runnable done) {
        store.submit(new StoreWrite(List.of(op), done::run));
    }
}
