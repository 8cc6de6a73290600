package io.hadron.worker.program;

import io.hadron.client.HadronException;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.core.model.StageSpec;
import io.hadron.operations.data.EventSource;
import io.hadron.operations.pipeline.TaskLines;
import io.hadron.operations.pipeline.UnusableResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes tasks to the programs of a stage, and reads their results. A program that overruns its
 * time or prints nonsense is killed. Thread-safe.
 */
public final class StagePrograms implements StageHandler, AutoCloseable {
    /** The wait for a program to come to rest after a result without a key. */
    private static final Duration REST = Duration.ofSeconds(2);

    /** The wait for the end of a program whose input has ended. */
    private static final Duration END = Duration.ofSeconds(10);

    /** Replaces either wait once it has been in vain, so that not every task pays for it. */
    private static final Duration BRIEF = Duration.ofMillis(50);

    private static final String TWO_RESULTS =
            "the program printed two results; print one line for each task, and other text on standard error";

    /**
     * A program ends a little after its time limit, so that the timeline names the limit as the
     * cause.
     */
    private static final Duration SLACK = Duration.ofMillis(250);

    /** A result is copied several times on its way to the node. */
    private static final int RESULT_BYTES =
            Math.clamp(
                    Runtime.getRuntime().maxMemory() / 6,
                    Program.MAX_LINE_BYTES,
                    EventSource.MAX_LINE);

    private final Starter starter;
    private final TaskLines lines;
    private final Consumer<String> say;
    private final Queue<Program> idle = new ConcurrentLinkedQueue<>();
    private final Set<Program> all = ConcurrentHashMap.newKeySet();
    private final boolean kept;
    private final AtomicBoolean restless = new AtomicBoolean();
    private volatile boolean rested;
    private volatile boolean endless;
    private volatile boolean named;

    /**
     * @param kept whether a program handles many tasks
     */
    public StagePrograms(String command, boolean kept, TaskLines lines, Consumer<String> say) {
        this(form -> new Program(command, form, say), kept, lines, say);
    }

    StagePrograms(Starter starter, boolean kept, TaskLines lines, Consumer<String> say) {
        this.starter = starter;
        this.kept = kept;
        this.lines = lines;
        this.say = say;
    }

    @Override
    public StageOutcome handle(StageTask task) throws IOException, InterruptedException {
        Program known = idleProgram();
        Program program = known != null ? known : start();
        String failure;
        boolean returned = false;
        try {
            Result result = run(program, task);
            if (result.reusable) {
                idle.add(program);
                program = null;
            }
            return result.outcome;
        } catch (TimeoutException e) {
            failure = "the program was stopped after its time limit";
        } catch (UnusableResult e) {
            failure = String.valueOf(e.getMessage());
            returned = true;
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
                        + (task.hasItem() ? "item " + task.index() + " of " : "")
                        + task.instance()
                        + (returned ? " has an unusable result: " : " failed: ")
                        + failure.replaceAll("\\p{Cc}", " "));
        return returned ? StageOutcome.unusable(failure) : StageOutcome.retryLater(failure);
    }

    private @Nullable Program idleProgram() {
        for (Program program = idle.poll(); program != null; program = idle.poll()) {
            if (program.isIdle()) {
                return program;
            }
            say.accept(
                    "warning: the program has ended, or printed a line without a task; it is started again");
            end(program);
        }
        return null;
    }

    interface Starter {
        Program start(Program.Output form) throws IOException;
    }

    /** The outcome of a task, and whether its program may get another one. */
    private record Result(StageOutcome outcome, boolean reusable) {}

    private Program start() throws IOException {
        Program started =
                starter.start(
                        kept
                                ? new Program.Output.Lines(RESULT_BYTES)
                                : new Program.Output.OneAnswer(RESULT_BYTES));
        all.add(started);
        return started;
    }

    private Result run(Program program, StageTask task)
            throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + task.timeout().plus(SLACK).toNanos();
        program.writeLine(lines.task(task), !kept);
        StageOutcome outcome = null;
        for (String line = program.next(deadline, quiet(task, null));
                line != null;
                line = program.next(deadline, quiet(task, outcome))) {
            if (line.isBlank()) {
                continue;
            }
            TaskLines.Answer answer = TaskLines.answer(line, task.idempotencyKey());
            if (answer.extension() != null) {
                task.extend(answer.extension());
                if (answer.asks()) {
                    tellStanding(program, task);
                }
                Duration more =
                        answer.extension().compareTo(StageSpec.MAX_TIMEOUT) < 0
                                ? answer.extension()
                                : StageSpec.MAX_TIMEOUT;
                deadline += Math.max(0, System.nanoTime() + more.plus(SLACK).toNanos() - deadline);
            } else if (outcome != null) {
                throw new IllegalArgumentException(TWO_RESULTS);
            } else if (kept) {
                if (named && !answer.named()) {
                    throw new IllegalArgumentException(
                            "the result lacks the idempotencyKey that earlier results had");
                }
                if (answer.named()) {
                    named = true;
                }
                return new Result(
                        Objects.requireNonNull(answer.outcome()),
                        answer.named() || finishes(program, task, deadline));
            } else {
                outcome = answer.outcome();
            }
        }
        String failure = program.failure(deadline);
        if (failure != null || kept) {
            throw new IllegalArgumentException(
                    Objects.requireNonNullElse(failure, "the program ended without a result"));
        }
        return new Result(Objects.requireNonNullElse(outcome, StageOutcome.done()), false);
    }

    /** Only a program that asks gets this line. Any other would take it for its next task. */
    private void tellStanding(Program program, StageTask task) {
        if (!kept) {
            throw new IllegalArgumentException(
                    "the answer to extend needs an open input; use --lines, or config.lines in a connector");
        }
        program.writeLine(TaskLines.standing(task), false);
    }

    /**
     * Returns how long the output may stay open after the program's end. Without a result the wait
     * is long, because no output means success, and a late line may say otherwise.
     */
    private static Duration quiet(StageTask task, @Nullable StageOutcome result) {
        if (result != null) {
            return BRIEF;
        }
        return Duration.ofMillis(
                Math.clamp(
                        task.timeout().toMillis() / 3,
                        Program.LATE_OUTPUT.toMillis(),
                        END.toMillis()));
    }

    /**
     * Holds back a result without a key until the program has finished with the task, because a
     * further line would answer the next one. Returns false if the program must get no other task.
     */
    private boolean finishes(Program program, StageTask task, long deadline)
            throws InterruptedException {
        long until = within(rested || !restless.get() ? REST : BRIEF, deadline);
        long pauseNanos = 50_000;
        while (!program.rests()) {
            if (endsBy(program, task, System.nanoTime() + pauseNanos)) {
                return false;
            }
            if (System.nanoTime() - until >= 0) {
                retire(program, task, deadline);
                return false;
            }
            pauseNanos = Math.min(2 * pauseNanos, BRIEF.toNanos() / 5);
        }
        rested = true;
        return true;
    }

    private void retire(Program program, StageTask task, long deadline)
            throws InterruptedException {
        if (!restless.getAndSet(true)) {
            say.accept(
                    "warning: cannot tell that the program waits for its next task, so it is started again for each such task; copy the task's idempotencyKey into each result to keep it running");
        }
        program.write(new byte[0], true);
        if (!endsBy(program, task, within(endless ? BRIEF : END, deadline))) {
            endless = true;
        }
    }

    /** Leaves most of the task's remaining time for the stop of the program and the commit. */
    private static long within(Duration wait, long deadline) {
        long now = System.nanoTime();
        return now + Math.min(wait.toNanos(), (deadline - SLACK.toNanos() - now) / 3);
    }

    /** Reads on after a result. Returns true at the end of the output. Fails at a second result. */
    private static boolean endsBy(Program program, StageTask task, long until)
            throws InterruptedException {
        try {
            for (String line = program.next(until); line != null; line = program.next(until)) {
                if (!line.isBlank()
                        && TaskLines.answer(line, task.idempotencyKey()).outcome() != null) {
                    throw new IllegalArgumentException(TWO_RESULTS);
                }
                if (System.nanoTime() - until >= 0) {
                    return false;
                }
            }
        } catch (TimeoutException e) {
            return false;
        }
        if (program.unreadable() != null) {
            throw new IllegalArgumentException(program.unreadable());
        }
        return true;
    }

    private void end(Program program) {
        all.remove(program);
        program.close();
    }

    /** Stops the programs that still run after the grace. */
    public void closeSoon() {
        Program.stopSoon(all, say);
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
            // One after another, the waits after SIGTERM would add up.
            try (ExecutorService stops = Executors.newVirtualThreadPerTaskExecutor()) {
                all.forEach(program -> stops.execute(() -> end(program)));
            }
        }
    }
}
