package io.hadron.simulation.ledger;

import com.google.protobuf.MessageLite;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.workflow.PushedTask;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs one stage on one partition. It forgets its tasks with its connection. */
final class LoopWorker {
    private static final int SIGN_OF_LIFE_MS = 400;

    private final RunScene scene;
    private final Surroundings around;
    private final LoopHandlers handlers;
    private final ShopPartition partition;
    private final String stage;
    private final Dice dice;
    private final int paceMs;
    private final SimRecords records = new SimRecords();

    private @Nullable PipelineLink link;
    private boolean opened;
    private long spokeMs;

    LoopWorker(
            RunScene scene,
            Surroundings around,
            LoopHandlers handlers,
            ShopPartition partition,
            String stage) {
        this.scene = scene;
        this.around = around;
        this.handlers = handlers;
        this.partition = partition;
        this.stage = stage;
        this.dice = scene.dice.split();
        this.paceMs = dice.pick(List.of(5, 5, 40, 200));
    }

    /** Connects if need be, and gives a sign of life. */
    void attend() {
        if (link == null || !link.isUsable()) {
            opened = false;
            link = around.connectToPipeline(partition.at.getGroup(), this::heard);
            if (link != null) {
                link.open(
                        StageOpenRequest.newBuilder()
                                .setAt(partition.at)
                                .setStage(stage)
                                .setWorker(stage)
                                .setWindow(dice.between(1, 4))
                                .setLists(true)
                                .setKeys(true)
                                .build());
            }
        } else if (opened && scene.scheduler.now() - spokeMs > SIGN_OF_LIFE_MS) {
            send(link, TaskReportRequest.newBuilder(), List.of(), _ -> {});
        }
    }

    private void heard(MessageLite header, List<ByteBuffer> batches) {
        PipelineLink from = Objects.requireNonNull(link);
        opened |= header instanceof StageOpened;
        if (header instanceof TaskPush push) {
            for (PushedTask task : PushedTask.read(push, batches, records, scene.bug)) {
                if (task.head().getConfirm()) {
                    report(
                            from,
                            task,
                            Handlers.Result.of(TaskReportKind.TASK_TAKE_DURABLY),
                            taken -> {
                                if (taken) {
                                    work(from, task);
                                } else {
                                    report(
                                            from,
                                            task,
                                            Handlers.Result.of(TaskReportKind.TASK_RETURN),
                                            _ -> {});
                                }
                            });
                } else {
                    report(from, task, Handlers.Result.of(TaskReportKind.TASK_TAKE), _ -> {});
                    work(from, task);
                }
            }
        }
    }

    private void work(PipelineLink from, PushedTask task) {
        Handlers.Result result = handlers.run(partition, stage, task);
        scene.trace(
                "shop",
                () ->
                        LoopLedger.place(partition, task.head().getOffset())
                                + " "
                                + stage
                                + " gives "
                                + result.report().getKind()
                                + " "
                                + result.values());
        scene.scheduler.after(
                scene.isFaulty() ? dice.between(0, paceMs) : 0,
                () -> report(from, task, result, _ -> {}));
    }

    private void report(
            PipelineLink from,
            PushedTask task,
            Handlers.Result result,
            Consumer<Boolean> accepted) {
        send(
                from,
                TaskReportRequest.newBuilder()
                        .addReports(result.report().toBuilder().setToken(task.head().getToken())),
                result.values(),
                accepted);
    }

    private void send(
            PipelineLink from,
            TaskReportRequest.Builder request,
            List<String> values,
            Consumer<Boolean> accepted) {
        if (!from.isUsable()) {
            return;
        }
        spokeMs = scene.scheduler.now();
        from.report(
                request.build(),
                values,
                (header, _) -> {
                    if (!(header instanceof TaskReportResponse response)) {
                        from.cut();
                    } else {
                        accepted.accept(response.getRefusalsCount() == 0);
                    }
                });
    }
}
