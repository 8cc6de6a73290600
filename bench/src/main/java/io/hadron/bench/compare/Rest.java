package io.hadron.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Brings the machine into the same state before each run. */
public final class Rest {
    private static final int SAMPLE_MS = 300;
    private static final double IDLE_CORES = 0.05;
    private static final int QUIET_SAMPLES = 2;
    private static final int BROKER_SAMPLES = 50;

    /** Largest share of the machine that other processes may use. */
    public static final double FOREIGN_SHARE = 0.08;

    private static final int MACHINE_SAMPLE_MS = 2000;
    private static final int SYNC_PAUSE_MS = 5;
    private static final long SLOW_SYNC_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long QUICK_SYNCS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long SYNCS_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private Rest() {}

    /** Waits until a broker has finished its background work, but at most 15 s. */
    public static void ofBroker(Broker broker) {
        int quiet = 0;
        double before = broker.cpuSeconds();
        for (int i = 0; i < BROKER_SAMPLES && quiet < QUIET_SAMPLES; i++) {
            Pause.ms(SAMPLE_MS);
            double now = broker.cpuSeconds();
            quiet = (now - before) * 1000 / SAMPLE_MS < IDLE_CORES ? quiet + 1 : 0;
            before = now;
        }
    }

    /** Waits until other processes leave the machine idle, but not longer than this. */
    public static void ofMachine(long patienceSeconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(patienceSeconds);
        OtherLoad before = OtherLoad.now();
        do {
            Pause.ms(MACHINE_SAMPLE_MS);
            OtherLoad now = OtherLoad.now();
            if (now.shareSince(before) < FOREIGN_SHARE) {
                return;
            }
            before = now;
        } while (System.nanoTime() - end < 0);
    }

    /** Writes the page cache of earlier runs to disk. */
    public static void ofDisk() {
        run(List.of("sync"));
    }

    /**
     * Waits until small synced writes have been fast for 5 s, but at most a minute. When a process
     * with much memory has ended, a virtual machine may return that memory to its host. This can
     * block its disk every two seconds for half a minute.
     *
     * @param dir directory on the disk to check
     */
    public static void ofSyncs(Path dir) {
        try (FileChannel probe =
                FileChannel.open(
                        dir.resolve("sync-probe"),
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DSYNC,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            long begin = System.nanoTime();
            long quickSince = begin;
            long now = begin;
            while (now - quickSince < QUICK_SYNCS_NANOS && now - begin < SYNCS_LIMIT_NANOS) {
                long before = System.nanoTime();
                probe.write(ByteBuffer.allocate(1), 0);
                now = System.nanoTime();
                quickSince = now - before > SLOW_SYNC_NANOS ? now : quickSince;
                Pause.ms(SYNC_PAUSE_MS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tells the disk which blocks are free. Does nothing if the system does not support it. */
    public static void trim(String mount) {
        run(List.of("fstrim", mount));
    }

    private static void run(List<String> command) {
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            // The system lacks this command, so measure without it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
