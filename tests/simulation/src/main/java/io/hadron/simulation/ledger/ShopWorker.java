package io.hadron.simulation.ledger;

import com.google.protobuf.MessageLite;
import io.hadron.history.ledger.Decision;
import io.hadron.history.ledger.Work;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskName;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.TaskResumed;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.LedgerSabotage;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.workflow.PushedTask;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one stage on one partition. A pushing worker acts as the Java client does: it resumes its
 * tasks on each new channel. A pulling one acts as the HTTP gateway does: it takes a task durably,
 * and names it again with its result.
 */
final class ShopWorker {
    private static final int SIGN_OF_LIFE_MS = 400;
    private static final Handlers.Result EXTENSION =
            new Handlers.Result(
                    TaskReport.newBuilder()
                            .setKind(TaskReportKind.TASK_EXTEND)
                            .setDelayMs(800)
                            .build(),
                    List.of());

    private final Shop shop;
    private final RunScene scene;
    private final Handlers handlers;
    private final Clerk clerk;
    private final ShopPartition partition;
    private final StageOpenRequest request;
    private final Dice dice;
    private final int paceMs;
    private final double deaths;
    private final List<Attempt> attempts = new ArrayList<>();
    private List<Attempt> namedAtOpening = List.of();
    private @Nullable PipelineLink link;
    private boolean opened;
    private boolean resumes;
    private boolean retired;
    private long spokeMs;

    ShopWorker(Shop shop, Handlers handlers, Clerk clerk, ShopPartition partition, String stage) {
        this.clerk = clerk;
        this.shop = shop;
        this.scene = shop.scene;
        this.handlers = handlers;
        this.partition = partition;
        this.dice = scene.dice.split();
        // Faults should meet the stages that move money and goods.
        boolean central = stage.equals(ShopGraph.CHARGE) || stage.equals(ShopGraph.SHIP);
        this.paceMs = dice.pick(central ? List.of(40, 300, 700) : List.of(5, 5, 150));
        this.deaths = dice.pick(List.of(0.0, 0.0, central ? 0.2 : 0.03));
        this.request =
                StageOpenRequest.newBuilder()
                        .setAt(partition.at)
                        .setStage(stage)
                        .setWorker(stage)
                        .setWindow(dice.between(1, 8))
                        .setPulls(dice.chance(0.35))
                        .setLists(true)
                        .build();
    }

    boolean isIdle() {
        return attempts.isEmpty();
    }

    /** Connects if need be, and asks for tasks. */
    void attend() {
        if (link == null || !link.isUsable()) {
            connect();
        } else if (opened && scene.scheduler.now() - spokeMs > SIGN_OF_LIFE_MS) {
            send(TaskReportRequest.newBuilder(), List.of(), _ -> {});
        }
    }

    private void connect() {
        opened = false;
        link = shop.around.connectToPipeline(partition.at.getGroup(), this::heard);
        attempts.forEach(Attempt::forgetChannel);
        if (link != null) {
            namedAtOpening = request.getPulls() ? List.of() : List.copyOf(attempts);
            link.open(
                    request.toBuilder()
                            .addAllResume(namedAtOpening.stream().map(Attempt::name).toList())
                            .build(),
                    this::dropped);
        }
    }

    /** A leader that lives cannot tell a broken connection from a dead worker. */
    private void dropped() {
        if (!request.getPulls() || !resumes) {
            attempts.forEach(attempt -> shop.ledger.mishap(attempt.work, "lost its connection"));
        }
    }

    private void heard(MessageLite header, List<ByteBuffer> batches) {
        if (header instanceof StageOpened answer) {
            opened = true;
            resumes = answer.getResumes();
            for (int i = 0; i < namedAtOpening.size(); i++) {
                namedAtOpening.get(i).resumed(answer.getResumedList(), i);
            }
            List.copyOf(attempts).forEach(Attempt::advance);
            if (request.getPulls()) {
                send(TaskReportRequest.newBuilder(), List.of(), _ -> {});
            }
        } else if (header instanceof TaskPush push) {
            PushedTask.read(push, batches, shop.records, scene.bug)
                    .forEach(task -> new Attempt(task).begin());
        }
    }

    private void send(
            TaskReportRequest.Builder message,
            List<String> values,
            Consumer<TaskReportResponse> answer) {
        PipelineLink from = Objects.requireNonNull(link);
        spokeMs = scene.scheduler.now();
        if (request.getPulls()) {
            message.setDemand(request.getWindow());
        }
        from.report(
                message.build(),
                values,
                (header, _) -> {
                    if (header instanceof TaskReportResponse response) {
                        answer.accept(response);
                    } else {
                        from.cut();
                    }
                });
    }

    /** Ends the worker with its site. It makes no further call. */
    void retire() {
        retired = true;
        die();
    }

    /** Calls that are on their way still reach the services. */
    private void die() {
        attempts.forEach(attempt -> shop.ledger.mishap(attempt.work, "lost its worker"));
        attempts.clear();
        if (link != null) {
            link.cut();
        }
    }

    private final class Attempt {
        private final PushedTask task;
        private final Work work;
        private Handlers.@Nullable Result result;

        /** 0 = the task must be resumed before a report. */
        private long token;

        private boolean begun;
        private boolean asking;
        private boolean refused;
        private boolean moved;
        private boolean namedResult;
        private final int term = partition.terms();

        Attempt(PushedTask task) {
            this.task = task;
            this.token = task.head().getToken();
            String order = Objects.requireNonNull(SimEvent.of(task.inputs().event())).key();
            this.work = Handlers.work(order, request.getStage(), task.inputs().item());
        }

        void begin() {
            trace("arrives");
            attempts.add(this);
            if (task.head().getSuspect()) {
                scene.reached(ShopSituation.SUSPECT_RETURNED);
            }
            if (task.head().getCancelling() && !task.head().hasCause()) {
                scene.reached(ShopSituation.TRIED_ON_WHILE_CANCELLING);
            }
            if (request.getPulls() || task.head().getConfirm()) {
                report(Handlers.Result.of(TaskReportKind.TASK_TAKE_DURABLY), this::taken);
                return;
            }
            if (dice.chance(paceMs / 400.0)) {
                report(Handlers.Result.of(TaskReportKind.TASK_TAKE), _ -> {});
            }
            work();
        }

        private void taken(boolean accepted) {
            if (accepted) {
                token = request.getPulls() && resumes ? 0 : token;
                work();
            } else {
                report(Handlers.Result.of(TaskReportKind.TASK_RETURN), _ -> {});
                attempts.remove(this);
            }
        }

        private void work() {
            begun = true;
            scene.scheduler.after(
                    pause(),
                    () -> {
                        if (retired) {
                            return;
                        }
                        if (attempts.contains(this) && shop.days.kills(work)) {
                            kill();
                            return;
                        }
                        Handlers.Result outcome =
                                handlers.run(partition, request.getStage(), task, work);
                        trace("gives " + outcome.report().getKind());
                        if (token != 0 && attempts.contains(this) && dice.chance(0.1)) {
                            report(EXTENSION, _ -> {});
                        }
                        scene.scheduler.after(
                                pause() + shop.days.hangMs(work),
                                () -> {
                                    result = outcome;
                                    advance();
                                });
                    });
            if (scene.isFaulty() && dice.chance(deaths)) {
                scene.scheduler.after(pause(), ShopWorker.this::die);
            }
        }

        private void kill() {
            for (Attempt other : attempts) {
                // The leader keeps suspects apart on one channel.
                if (!other.equals(this)
                        && other.begun
                        && other.result == null
                        && !other.moved
                        && !moved
                        && !request.getPulls()) {
                    shop.days.killed(
                            other.running(),
                            running(),
                            shop.stage(request.getStage()).maxAttempts());
                }
            }
            if (scene.bug == PlantedBug.LEDGER_SUSPECTS_TOGETHER) {
                attempts.stream()
                        .filter(each -> each.begun && each.token != 0)
                        .forEach(each ->
                                each.report(
                                        Handlers.Result.of(TaskReportKind.TASK_RETRY), _ -> {}));
                scene.scheduler.after(5, ShopWorker.this::die);
            } else {
                die();
            }
        }

        private OrdinaryDays.Running running() {
            return new OrdinaryDays.Running(
                    work, task.head().getRound(), task.head().getAttempt(), term);
        }

        private int pause() {
            return scene.isFaulty() ? dice.between(0, paceMs) : 0;
        }

        void forgetChannel() {
            token = 0;
            asking = false;
            moved = true;
            if (!begun) {
                result = Handlers.Result.of(TaskReportKind.TASK_RETURN);
            }
        }

        TaskName name() {
            TaskHead head = task.head();
            namedResult = begun && result != null && result.hasReturned();
            TaskName.Builder name =
                    TaskName.newBuilder()
                            .setRound(head.getRound())
                            .setOffset(head.getOffset())
                            .setRun(head.getRun())
                            .setAttempt(head.getAttempt())
                            .setHasResult(isDefinite())
                            .setCompletes(
                                    namedResult
                                            && scene.bug != PlantedBug.LEDGER_LATE_RESULT_IGNORED)
                            .setUnbegun(!begun);
            return (task.shape().getEach().isEmpty() ? name : name.setItem(head.getIndex()))
                    .build();
        }

        private boolean isDefinite() {
            return begun
                    && result != null
                    && (result.hasReturned()
                            || result.report().getKind() != TaskReportKind.TASK_RETRY);
        }

        void resumed(List<TaskResumed> answers, int position) {
            TaskResumed answer =
                    position < answers.size()
                            ? answers.get(position)
                            : TaskResumed.getDefaultInstance();
            token = answer.getToken();
            asking = false;
            trace("is resumed with token " + token);
            if (answer.getApplied()) {
                scene.reached(ShopSituation.RESULT_ALREADY_APPLIED);
            }
            if (token != 0 && moved) {
                scene.reached(
                        request.getPulls()
                                ? ShopSituation.PULLED_TASK_RESUMED
                                : ShopSituation.PUSHED_TASK_RESUMED);
            } else if (token == 0 && result != null) {
                if (namedResult && resumes && !retired && !answer.getApplied()) {
                    clerk.heardLateResult(
                            partition, task.head().getOffset(), work, request.getStage());
                }
                attempts.remove(this);
            }
            advance();
        }

        /** Sends the result, if there is one and a channel for it. */
        void advance() {
            if (result == null || asking || !opened || !attempts.contains(this)) {
                return;
            }
            asking = true;
            if (token == 0) {
                send(
                        TaskReportRequest.newBuilder().addResume(name()),
                        List.of(),
                        response -> resumed(response.getResumedList(), 0));
            } else if (moved && scene.bug == PlantedBug.LEDGER_NEW_LEADER_FAILS_TASK) {
                report(Handlers.Result.of(TaskReportKind.TASK_RETRY), this::settled);
            } else {
                report(result, this::settled);
            }
        }

        private void settled(boolean accepted) {
            trace(accepted ? "is settled" : "is stale");
            if (accepted
                    && !retired
                    && result != null
                    && result.report().getKind() == TaskReportKind.TASK_COMPLETE) {
                shop.ledger.decided(new Decision.Finished(work));
            }
            if (accepted && !retired && result != null && result.report().getUnusable()) {
                shop.ledger.returned(work);
            }
            if (accepted || refused || !isDefinite()) {
                attempts.remove(this);
                return;
            }
            refused = true;
            token = 0;
            asking = false;
            advance();
        }

        private void report(Handlers.Result what, Consumer<Boolean> accepted) {
            send(
                    TaskReportRequest.newBuilder()
                            .addReports(
                                    LedgerSabotage.report(scene.bug, what.report())
                                            .setToken(token)),
                    what.values(),
                    response -> accepted.accept(response.getRefusalsCount() == 0));
        }

        private void trace(String text) {
            scene.trace(
                    "shop",
                    () ->
                            "%s %s (%d/%d, %s) attempt %d %s"
                                    .formatted(
                                            work.order(),
                                            work.step(),
                                            partition.index,
                                            task.head().getOffset(),
                                            request.getPulls() ? "pulled" : "pushed",
                                            task.head().getAttempt(),
                                            text));
        }
    }
}
