package io.hadron.cli.pipeline;

import io.hadron.cli.output.Table;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.core.model.StageSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes tasks to the programs of a stage, and reads their results. A program that overruns its
 * time or prints nonsense is killed. Thread-safe.
 */
final class StagePrograms implements AutoCloseable {
    /** After a signal, running programs get this long before they get SIGTERM. */
    static final long GRACE_SECONDS = 20;

    /** A program that does not name its first answer must stay quiet for this long after it. */
    private static final long PROBATION_MS = 500;

    /**
     * A program ends a little after its time limit, so that the timeline names the limit as the
     * cause.
     */
    private static final Duration SLACK = Duration.ofMillis(250);

    private final String command;
    private final TaskLines lines;
    private final Consumer<String> say;
    private final Queue<Kept> idle = new ConcurrentLinkedQueue<>();
    private final Set<Program> all = ConcurrentHashMap.newKeySet();
    private volatile boolean keeps;
    private volatile boolean named;

    /**
     * @param kept whether a program handles many tasks
     */
    StagePrograms(String command, boolean kept, TaskLines lines, Consumer<String> say) {
        this.command = command;
        this.keeps = kept;
        this.lines = lines;
        this.say = say;
    }

    StageOutcome handle(StageTask task) throws IOException, InterruptedException {
        Program known = idleProgram();
        boolean kept = known != null || keeps;
        Program program = known != null ? known : start();
        String failure;
        try {
            StageOutcome outcome = run(program, task, kept);
            if (kept) {
                keep(program, known == null);
                program = null;
            }
            return outcome;
        } catch (TimeoutException e) {
            failure = "the program was stopped after its time limit";
        } catch (IllegalArgumentException | HadronException e) {
            failure = String.valueOf(e.getMessage());
        } finally {
            if (program != null) {
                end(program);
            }
        }
        say.accept(
                "warning: attempt "
                        + task.attempt()
                        + " for "
                        + task.instance()
                        + " failed: "
                        + Table.oneLine(failure));
        return StageOutcome.retryLater(failure);
    }

    /**
     * A kept program with a line too many would answer each task with the result of the one before.
     */
    private @Nullable Program idleProgram() throws InterruptedException {
        for (Kept known = idle.poll(); known != null; known = idle.poll()) {
            TimeUnit.NANOSECONDS.sleep(known.trustedNanos - System.nanoTime());
            Program program = known.program;
            if (keeps && program.isIdle()) {
                return program;
            }
            if (keeps && program.hasLine()) {
                keeps = false;
                say.accept(
                        "warning: the program printed a line without a task, so each task gets a process of its own from now on; print one line for each task");
            } else if (keeps) {
                say.accept("warning: the program has ended; it is started again");
            }
            end(program);
        }
        return null;
    }

    /** An idle program, and the time from which it may get a task. */
    private record Kept(Program program, long trustedNanos) {}

    private void keep(Program program, boolean first) {
        long quietMs = first && !named ? PROBATION_MS : 0;
        idle.add(new Kept(program, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(quietMs)));
    }

    private Program start() throws IOException {
        Program started = new Program(command, say);
        all.add(started);
        return started;
    }

    private StageOutcome run(Program program, StageTask task, boolean kept)
            throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + task.timeout().plus(SLACK).toNanos();
        program.write((lines.task(task) + "\n").getBytes(StandardCharsets.UTF_8), !kept);
        StageOutcome outcome = null;
        for (String line = program.next(deadline); line != null; line = program.next(deadline)) {
            if (line.isBlank()) {
                continue;
            }
            TaskLines.Answer answer = TaskLines.answer(line, task.idempotencyKey());
            if (answer.extension() != null) {
                task.extend(answer.extension());
                Duration more =
                        answer.extension().compareTo(StageSpec.MAX_TIMEOUT) < 0
                                ? answer.extension()
                                : StageSpec.MAX_TIMEOUT;
                deadline += Math.max(0, System.nanoTime() + more.plus(SLACK).toNanos() - deadline);
            } else if (outcome != null) {
                throw new IllegalArgumentException("the program printed two results");
            } else if (kept) {
                if (named && !answer.named()) {
                    throw new IllegalArgumentException(
                            "the result lacks the idempotencyKey that earlier results had");
                }
                if (answer.named()) {
                    named = true;
                }
                return Objects.requireNonNull(answer.outcome());
            } else {
                outcome = answer.outcome();
            }
        }
        String failure = program.failure(deadline);
        if (failure != null || kept) {
            throw new IllegalArgumentException(
                    Objects.requireNonNullElse(failure, "the program ended without a result"));
        }
        return Objects.requireNonNullElse(outcome, StageOutcome.done());
    }

    private void end(Program program) {
        all.remove(program);
        program.close();
    }

    /** Stops the programs that still run after the grace. */
    void closeSoon() {
        CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS)
                .execute(() ->
                        all.forEach(program ->
                                Thread.ofPlatform()
                                        .daemon()
                                        .name("program-stop")
                                        .start(program::stop)));
    }

    /** Ends the input of the kept programs, and gives them a moment to finish. */
    @Override
    public void close() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        all.forEach(program -> program.write(new byte[0], true));
        try {
            for (Program program : all) {
                var _ = program.failure(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            say.accept("warning: the program does not end with its input, and is stopped");
        } finally {
            all.forEach(this::end);
        }
    }
}
