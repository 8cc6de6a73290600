package io.hadron.simulation.client;

import com.google.protobuf.MessageLite;
import io.hadron.history.Observation;
import io.hadron.history.Observation.StageAnswered;
import io.hadron.history.Observation.StageCompleted;
import io.hadron.history.Observation.StageDelayed;
import io.hadron.history.Observation.StageTask;
import io.hadron.history.Observation.Step;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.TaskShape;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one stage of a pipeline. Until it is told to behave, it is also slow, pauses beyond the time
 * limit, dies, fails, rejects, and returns wrong outputs.
 */
public final class SimWorker {
    private static final int SIGN_OF_LIFE_MS = 600;
    private static final int LONGEST_WORK_MS = 4_000;
    private final Surroundings around;
    private final Dice dice;
    private final long partition;
    private final StageOpenRequest request;
    private final double trouble;
    private final String padding;
    private final SimRecords records = new SimRecords();
    private @Nullable PipelineLink link;
    private long signedMs;
    private long pausedUntil;
    private int reports;
    private double poison;
    private boolean behaving;

    /**
     * @param request names the stage, and a worker that is unique in the run
     * @param poison the share of events that the worker rejects until it recovers
     */
    public SimWorker(Surroundings around, long partition, StageOpenRequest request, double poison) {
        this.poison = poison;
        this.around = around;
        this.dice = around.dice();
        this.partition = partition;
        this.request = request;
        this.trouble = dice.pick(List.of(0.1, 0.5, 1.0, 2.0));
        // Large outputs fill the log, so that payloads must move.
        this.padding = ".".repeat(dice.pick(List.of(0, 0, 200, 700)));
        around.after(1, this::stay);
    }

    public void behave() {
        behaving = true;
    }

    public void recover() {
        poison = 0;
    }

    private boolean misbehaves(double probability) {
        return !behaving && dice.chance(probability * trouble);
    }

    private void stay() {
        around.after(dice.between(50, 250), this::stay);
        if (link == null || !link.isUsable()) {
            link = around.connectToPipeline(partition, this::heard);
            if (link != null) {
                link.open(request);
            }
        } else if (around.now() - signedMs > SIGN_OF_LIFE_MS) {
            signedMs = around.now();
            demand(link);
        }
    }

    private void demand(PipelineLink from) {
        from.report(withDemand().build(), List.of(), (_, _) -> {});
    }

    /** A worker that pulls asks with each request, and lets the leader take its tasks ahead. */
    private TaskReportRequest.Builder withDemand() {
        TaskReportRequest.Builder message = TaskReportRequest.newBuilder();
        return request.getPulls()
                ? message.setDemand(request.getWindow()).setTakeId(1).setTakeDue(true)
                : message;
    }

    private void heard(MessageLite header, List<ByteBuffer> batches) {
        if (header instanceof StageOpened && request.getPulls()) {
            demand(Objects.requireNonNull(link));
        }
        if (!(header instanceof TaskPush push)) {
            return;
        }
        if (misbehaves(0.01)) {
            pausedUntil = around.now() + dice.between(500, 3_000);
        }
        Iterator<String> values =
                batches.stream().map(batch -> records.decode(batch).getFirst().value()).iterator();
        for (TaskHead head : push.getTasksList()) {
            TaskShape shape = push.getShapes(head.getShape());
            String event = values.next();
            Map<String, String> inputs = new TreeMap<>();
            shape.getInputsList().forEach(name -> inputs.put(name, values.next()));
            var task =
                    new StageTask(
                            new Step(head.getOffset(), head.getRun(), request.getStage()),
                            head.getAttempt(),
                            shape.getRevision(),
                            event,
                            inputs,
                            around.now());
            around.history().add(task);
            later(0, new Attempt(Objects.requireNonNull(link), head, shape, task)::begin);
        }
    }

    private void later(int delayMs, Runnable action) {
        around.after(Math.max(delayMs, pausedUntil - around.now()), action);
    }

    private final class Attempt {
        private final PipelineLink from;
        private final TaskHead head;
        private final TaskShape shape;
        private final StageTask task;
        private final String id = request.getWorker() + "-" + reports++;

        Attempt(PipelineLink from, TaskHead head, TaskShape shape, StageTask task) {
            this.from = from;
            this.head = head;
            this.shape = shape;
            this.task = task;
        }

        void begin() {
            if (misbehaves(0.02)) {
                send(report(TaskReportKind.TASK_RETURN), List.of(), _ -> {});
            } else if (head.getTakeId() != 0 && !head.getConfirm()) {
                around.history().add(new Observation.Reached("task taken ahead"));
                work();
            } else if (head.getConfirm() || request.getPulls()) {
                send(
                        report(TaskReportKind.TASK_TAKE_DURABLY),
                        List.of(),
                        taken -> {
                            if (taken) {
                                work();
                            } else {
                                send(report(TaskReportKind.TASK_RETURN), List.of(), _ -> {});
                            }
                        });
            } else {
                if (dice.chance(0.7)) {
                    send(report(TaskReportKind.TASK_TAKE), List.of(), _ -> {});
                }
                work();
            }
        }

        private void work() {
            boolean slow = misbehaves(0.04);
            if (slow && dice.chance(0.3)) {
                send(report(TaskReportKind.TASK_EXTEND).setDelayMs(1_000), List.of(), _ -> {});
            }
            later(
                    dice.between(
                            0,
                            slow ? Math.min(3 * (int) shape.getTimeoutMs(), LONGEST_WORK_MS) : 8),
                    this::end);
        }

        private void end() {
            if (misbehaves(0.01)) {
                from.cut();
            } else if (misbehaves(0.02)
                    || Math.floorMod(37 * task.event().hashCode(), 100) < 100 * poison) {
                send(report(TaskReportKind.TASK_REJECT).setReason("broken"), List.of(), _ -> {});
            } else if (misbehaves(0.04)) {
                send(report(TaskReportKind.TASK_RETRY).setReason("failed"), List.of(), _ -> {});
            } else if (misbehaves(0.04)) {
                int delayMs = dice.between(0, dice.chance(0.5) ? 300 : 4_000);
                around.history().add(new StageDelayed(id, task, delayMs, around.now()));
                send(
                        report(TaskReportKind.TASK_RETRY).setDelayMs(delayMs),
                        List.of(),
                        this::answered);
            } else {
                complete();
            }
        }

        private void complete() {
            Map<String, String> outputs = new TreeMap<>();
            shape.getOutputsList().forEach(name -> outputs.put(name, id + "/" + name + padding));
            if (misbehaves(0.01)) {
                outputs.put("undeclared", id);
            }
            TaskReport.Builder report = report(TaskReportKind.TASK_COMPLETE);
            outputs.keySet()
                    .forEach(name -> report.addOutputs(TaskOutput.newBuilder().setName(name)));
            around.history().add(new StageCompleted(id, task, outputs, around.now()));
            send(report, List.copyOf(outputs.values()), this::answered);
        }

        private void answered(boolean accepted) {
            around.history().add(new StageAnswered(id, accepted));
        }

        private TaskReport.Builder report(TaskReportKind kind) {
            return TaskReport.newBuilder().setToken(head.getToken()).setKind(kind);
        }

        private void send(
                TaskReport.Builder report, List<String> values, Consumer<Boolean> accepted) {
            from.report(
                    withDemand().addReports(report).setAfterOutputs(dice.chance(0.2)).build(),
                    values,
                    (header, _) -> {
                        if (header instanceof TaskReportResponse response) {
                            accepted.accept(response.getRefusalsCount() == 0);
                        } else {
                            from.cut();
                        }
                    });
        }
    }
}
