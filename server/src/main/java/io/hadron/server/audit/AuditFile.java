package io.hadron.server.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.storage.DurableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries unwritten audit records over a restart. The file is written only while records are stuck
 * in the queue, and at a stop. A stop also renames it, so the next start recognizes a crash.
 * Thread-safe.
 */
public final class AuditFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);
    private static final long TICK_MS = 1_000;
    private static final String FORMAT = "format=1";

    private final Path running;
    private final Path stopped;
    private final AuditQueue queue;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("audit-file").daemon().factory());
    private volatile boolean used;

    /** The content of the file; null if it is missing or unknown. */
    private @Nullable List<AuditLine> saved;

    private @Nullable AuditLine newestAtLastTick;
    private boolean failing;

    AuditFile(Path data, AuditQueue queue) {
        this.running = data.resolve("audit-queue.gz");
        this.stopped = data.resolve("audit-queue.stopped.gz");
        this.queue = queue;
        queue.whenExpected(() -> used = true);
        restore();
    }

    /** Queues the records of the last process. Must precede the first request. */
    public static AuditFile open(Path data, AuditQueue queue) {
        AuditFile file = new AuditFile(data, queue);
        queue.whenExpected(() -> {
            var _ =
                    file.timer.scheduleWithFixedDelay(
                            file::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
        });
        return file;
    }

    private void restore() {
        boolean crashed = Files.exists(running);
        if (!crashed && !Files.exists(stopped)) {
            return;
        }
        try {
            if (!crashed) {
                rename(stopped, running);
            }
            saved = read();
            queue.restore(saved);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read, so the audit trail gets a gap: {}", running, e.toString());
            queue.mayHaveLost("the node cannot read the records that it saved before this start");
            keepUnreadable();
        }
        if (crashed) {
            queue.mayHaveLost(
                    "the node did not stop cleanly; its last records before this start may be missing");
        }
    }

    /** The next save would replace records that an operator may still recover. */
    private void keepUnreadable() {
        Path kept =
                running.resolveSibling(
                        "audit-queue.unreadable-" + System.currentTimeMillis() + ".gz");
        try {
            rename(running, kept);
            LOG.warn("the file is kept as {}", kept);
        } catch (IOException e) {
            LOG.warn("{} cannot be kept: {}", running, e.toString());
        }
    }

    synchronized void tick() {
        List<AuditLine> lines = queue.unwritten();
        boolean stuck = newestAtLastTick != null && lines.contains(newestAtLastTick);
        newestAtLastTick = lines.isEmpty() ? null : lines.getLast();
        if (timer.isShutdown()
                || (saved != null && (lines.equals(saved) || (saved.isEmpty() && !stuck)))) {
            return;
        }
        try {
            save(lines);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn(
                        "{} cannot be written, so a crash would lose the queued audit records: {}",
                        running,
                        e.toString());
            }
            failing = true;
        }
    }

    /** One line for each record. Gzip adds the checksum. */
    private void save(List<AuditLine> lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Writer out = new OutputStreamWriter(new GZIPOutputStream(bytes), UTF_8)) {
            out.write(FORMAT + "\n");
            for (AuditLine line : lines) {
                out.write(
                        String.join(
                                " ",
                                line.id(),
                                Long.toString(line.timeMs()),
                                line.type().name(),
                                URLEncoder.encode(line.subject(), UTF_8),
                                line.json() + "\n"));
            }
        }
        DurableFile.replace(running, bytes.toByteArray());
        saved = lines;
    }

    private List<AuditLine> read() throws IOException {
        try (InputStream file = Files.newInputStream(running);
                InputStream in = new GZIPInputStream(file)) {
            String text = new String(in.readAllBytes(), UTF_8);
            if (!text.startsWith(FORMAT + "\n")) {
                throw new IOException("unknown format");
            }
            return text.lines().skip(1).map(AuditFile::parse).toList();
        }
    }

    private static AuditLine parse(String text) {
        String[] fields = text.split(" ", 5);
        if (fields.length < 5) {
            throw new IllegalArgumentException("a line is incomplete");
        }
        return new AuditLine(
                fields[0],
                Long.parseLong(fields[1]),
                AuditEvent.Type.valueOf(fields[2]),
                URLDecoder.decode(fields[3], UTF_8),
                fields[4]);
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncFolder(to);
    }

    /** Saves the unwritten records. Logs them too, since the node may never start again. */
    @Override
    public synchronized void close() throws IOException {
        timer.shutdown();
        try {
            if (used) {
                queue.flushMerged();
                save(queue.unwritten());
                rename(running, stopped);
            }
        } finally {
            queue.close();
        }
    }
}
