package io.hadron.worker.program;

import io.hadron.operations.Json;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.Utf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running shell command. Its streams are read and written by threads of their own, so that no
 * wait for it is without a limit.
 */
public final class Program implements AutoCloseable {
    /** After a signal, running programs get this long before they get SIGTERM. */
    public static final long GRACE_SECONDS = 20;

    /** The time that a command with programs needs for its stop. */
    public static final long STOP_SECONDS = GRACE_SECONDS + 15;

    static final int MAX_LINE_BYTES = 32 << 20;
    private static final int MAX_ERROR_BYTES = 1 << 20;
    private static final long LAST_WORDS_MS = 500;
    private static final long TERM_SECONDS = 5;
    private static final Duration POLL = Duration.ofMillis(50);

    /** The shortest wait for a result that a background process, such as tee, may still pass on. */
    public static final Duration LATE_OUTPUT = Duration.ofSeconds(1);

    /** How a program's standard output is read. */
    sealed interface Output {
        /** Lines, until the last process has closed the pipe. */
        record Lines(int maxBytes) implements Output {}

        /** The lines of one answer. A background process cannot hold up their end. */
        record OneAnswer(int maxBytes) implements Output {}

        /** Bytes, which go to the stream as they are. */
        record Raw(OutputStream target) implements Output {}
    }

    private final Process process;
    private final InputStream printed;
    private final Consumer<String> say;
    private final BlockingQueue<Optional<String>> lines;
    private final int maxLineBytes;
    private final ExecutorService input =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("program-in").factory());
    private final Rest rest = new Rest();
    private final Thread output;
    private final Thread errors;
    private final AtomicInteger writes = new AtomicInteger();
    private volatile @Nullable Path outputThread;
    private volatile String lastError = "";
    private volatile @Nullable String unreadable;
    private volatile boolean stopped;

    /**
     * Starts a command that answers one task or request.
     *
     * @param say receives the lines of the program's standard error
     */
    public Program(String command, Consumer<String> say) throws IOException {
        this(command, new Output.OneAnswer(MAX_LINE_BYTES), say);
    }

    Program(String command, Output form, Consumer<String> say) throws IOException {
        // A terminal sends Ctrl-C to the program too, which would end it without its grace.
        this(new ProcessBuilder("/bin/sh", "-c", "trap '' INT; " + command).start(), form, say);
    }

    Program(Process process, Output form, Consumer<String> say) {
        this.process = process;
        this.say = say;
        maxLineBytes =
                switch (form) {
                    case Output.Lines(int maxBytes) -> maxBytes;
                    case Output.OneAnswer(int maxBytes) -> maxBytes;
                    case Output.Raw _ -> MAX_LINE_BYTES;
                };
        printed =
                form instanceof Output.OneAnswer
                        ? new CuttableOutput(process.getInputStream())
                        : process.getInputStream();
        // The queue is bounded in lines, so it is shorter where they may be longer.
        lines = new ArrayBlockingQueue<>(maxLineBytes > MAX_LINE_BYTES ? 1 : 16);
        output = Thread.ofPlatform().daemon().name("program-out").start(() -> readOutput(form));
        errors = Thread.ofPlatform().daemon().name("program-err").start(() -> readErrors(say));
    }

    private void readOutput(Output form) {
        outputThread = Rest.ownThread();
        try {
            try (printed) {
                if (form instanceof Output.Raw(OutputStream target)) {
                    printed.transferTo(target);
                } else {
                    readLines(new LineReader(printed, maxLineBytes));
                }
            } catch (IOException | OutOfMemoryError e) {
                unreadable =
                        e instanceof CharacterCodingException
                                ? "its output is not UTF-8"
                                : "its output cannot be read: " + e.getMessage();
                stop();
            }
            lines.put(Optional.empty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the program was closed
        }
    }

    private void readLines(LineReader reader) throws IOException, InterruptedException {
        for (byte[] line = reader.next(); line != null; line = reader.next()) {
            if (!Utf8.isValid(line, 0, line.length)) {
                throw new CharacterCodingException();
            }
            lines.put(Optional.of(new String(line, StandardCharsets.UTF_8)));
        }
    }

    /** Cuts long lines, since a progress bar may never end its line. */
    private void readErrors(Consumer<String> say) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] part = new byte[8 << 10];
        try (InputStream pipe = process.getErrorStream()) {
            for (int count = pipe.read(part); count >= 0; count = pipe.read(part)) {
                int from = 0;
                for (int end = 0; end <= count; end++) {
                    if (end == count || part[end] == '\n') {
                        line.write(part, from, Math.min(end - from, MAX_ERROR_BYTES - line.size()));
                        from = end + 1;
                        if (end < count) {
                            tell(line, say);
                        }
                    }
                }
            }
            if (line.size() > 0) {
                tell(line, say);
            }
        } catch (IOException e) {
            stop();
        }
    }

    private void tell(ByteArrayOutputStream line, Consumer<String> say) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        lastError = text.isBlank() ? lastError : text.strip();
        say.accept(text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
    }

    /** Writes to the program in the background. With {@code last}, its input ends afterwards. */
    public void write(byte[] bytes, boolean last) {
        send(out -> out.write(bytes), last);
    }

    /** As {@link #write}. The line is not built in memory, since a join may have 16 MiB. */
    void writeLine(Record json, boolean last) {
        send(
                out -> {
                    Json.write(json, out);
                    out.write('\n');
                },
                last);
    }

    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private void send(Content content, boolean last) {
        lastError = lines.isEmpty() && !last ? "" : lastError;
        writes.incrementAndGet();
        input.execute(() -> {
            try {
                content.writeTo(process.getOutputStream());
                process.getOutputStream().flush();
                if (last) {
                    process.getOutputStream().close();
                }
            } catch (IOException e) {
                // A program need not read its input. Its output and exit code tell the result.
                return;
            } finally {
                writes.decrementAndGet();
            }
        });
    }

    /**
     * Copies a stream to the program in the background, and ends its input. If the stream fails,
     * the result fails and the program is stopped, so it cannot take a part for the whole.
     */
    CompletableFuture<Void> feed(InputStream in) {
        CompletableFuture<Void> fed = new CompletableFuture<>();
        input.execute(() -> {
            try {
                byte[] buffer = new byte[64 << 10];
                int read;
                do {
                    read = in.read(buffer);
                } while (pass(buffer, read));
                fed.complete(null);
            } catch (Throwable e) {
                fed.completeExceptionally(e);
                stop();
            }
        });
        return fed;
    }

    /** Returns false at the end of the input, or if the program reads no more. */
    private boolean pass(byte[] buffer, int length) {
        try {
            if (length < 0) {
                process.getOutputStream().close();
                return false;
            }
            process.getOutputStream().write(buffer, 0, length);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    boolean exitedWith(int code) {
        return !process.isAlive() && process.exitValue() == code;
    }

    /** Returns the next line, or null at the end of the output. */
    public @Nullable String next(long deadlineNanos) throws InterruptedException, TimeoutException {
        Optional<String> line = lines.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (line == null) {
            throw new TimeoutException();
        }
        return line.orElse(null);
    }

    /**
     * As {@link #next(long)}, but the output of one answer also ends if the program has ended and
     * nothing has come for the given time. A daemon that it has started may keep the pipe open.
     */
    public @Nullable String next(long deadlineNanos, Duration quiet)
            throws InterruptedException, TimeoutException {
        if (!(printed instanceof CuttableOutput cuttable)) {
            return next(deadlineNanos);
        }
        // The polls are counted, so that a pause of this process does not pass for quiet.
        long polls = 0;
        for (long left = deadlineNanos - System.nanoTime();
                left > 0;
                left = deadlineNanos - System.nanoTime()) {
            Optional<String> line =
                    lines.poll(Math.min(left, POLL.toNanos()), TimeUnit.NANOSECONDS);
            if (line != null) {
                return line.orElse(null);
            }
            if (process.isAlive()) {
                continue;
            }
            if (++polls == LATE_OUTPUT.dividedBy(POLL)) {
                say.accept(
                        "warning: the program has ended, but a process that it started keeps its output open; redirect that output to avoid this wait");
            }
            if (polls > quiet.dividedBy(POLL) && cuttable.cut()) {
                break;
            }
        }
        return next(deadlineNanos);
    }

    /** Tells whether the program waits for more input, and all its lines have been taken. */
    boolean rests() {
        Path reader = outputThread;
        return reader != null
                && writes.get() == 0
                && rest.reached(process.pid(), reader)
                && lines.isEmpty();
    }

    /** Returns why the output has ended early, or null if all of it was readable. */
    @Nullable String unreadable() {
        return unreadable;
    }

    /** Tells whether the program runs and has printed nothing that nobody asked for. */
    boolean isIdle() {
        lines.removeIf(line -> line.isPresent() && line.get().isBlank());
        return process.isAlive() && lines.isEmpty();
    }

    /**
     * Waits for the end of the program. Returns null for the exit code 0, else a description of the
     * failure.
     */
    public @Nullable String failure(long deadlineNanos)
            throws InterruptedException, TimeoutException {
        if (!process.waitFor(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw new TimeoutException();
        }
        errors.join(LAST_WORDS_MS);
        if (unreadable != null || stopped) {
            return unreadable != null ? unreadable : "the program was stopped before its end";
        }
        return process.exitValue() == 0
                ? null
                : "exit code "
                        + process.exitValue()
                        + (lastError.isEmpty() ? "" : ": " + lastError);
    }

    /** Stops the programs that are still in the collection after the grace. */
    public static void stopSoon(Collection<Program> running, Consumer<String> say) {
        say.accept("Stopping: running programs get " + GRACE_SECONDS + " s, then SIGTERM.");
        CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS)
                .execute(() ->
                        running.forEach(program ->
                                Thread.ofPlatform()
                                        .daemon()
                                        .name("program-stop")
                                        .start(program::stop)));
    }

    /** Sends SIGTERM to the program and its children, and kills those that outlast five seconds. */
    synchronized void stop() {
        if (!process.isAlive()) {
            return;
        }
        stopped = true;
        List<ProcessHandle> all =
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TERM_SECONDS);
        boolean interrupted = false;
        while (all.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - deadline < 0) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        all.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the program and its children, if they still run. */
    @Override
    public void close() {
        stop();
        output.interrupt();
        input.shutdownNow();
    }
}
