package io.hadron.simulation.ledger;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.history.ledger.Work;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.world.Dice;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The shop's operator. Cancels some orders, and helps parked ones to their end. A stage is resolved
 * only after a look at the ledger.
 */
final class Clerk {
    private final Shop shop;
    private final Handlers handlers;
    private final Dice dice;
    private final Set<Object> noted = new HashSet<>();
    private final Map<String, Boolean> redrives = new HashMap<>();

    Clerk(Shop shop, Handlers handlers) {
        this.shop = shop;
        this.handlers = handlers;
        this.dice = shop.scene.dice.split();
    }

    void cancelAny() {
        ShopPartition partition = dice.pick(shop.partitions);
        List<InstanceView> open =
                partition.instances().stream()
                        .filter(instance -> !instance.phase().isEnded())
                        .toList();
        if (!open.isEmpty()) {
            InstanceView instance = dice.pick(open);
            shop.ledger.excuse(partition.order(instance), "cancelled");
            cancel(partition, instance);
        }
    }

    /** Only a careful clerk asks for the compensation. */
    private void cancel(ShopPartition partition, InstanceView instance) {
        PipelineOrder order =
                shop.plan.defaults() ? PipelineOrder.ORDER_CANCEL : PipelineOrder.ORDER_COMPENSATE;
        send(partition, request(order, instance));
    }

    void setPaused(ShopPartition partition, boolean paused) {
        if (partition.isPaused() != paused) {
            send(
                    partition,
                    PipelineOrderRequest.newBuilder()
                            .setOrder(
                                    paused
                                            ? PipelineOrder.ORDER_PAUSE
                                            : PipelineOrder.ORDER_RESUME));
        }
    }

    void tidy(ShopPartition partition, InstanceView instance) {
        readTimeline(partition, instance);
        if (wantsRedrive(partition, instance)) {
            String order = partition.order(instance);
            send(
                    partition,
                    request(PipelineOrder.ORDER_REDRIVE, instance),
                    List.of(),
                    () -> {
                        redrives.remove(order);
                        shop.scene.reached(ShopSituation.REDRIVEN);
                        if (dice.chance(0.5)) {
                            cancel(partition, instance);
                        }
                    });
        } else if (!instance.phase().isEnded()) {
            instance.graph().spec().stages().stream()
                    .filter(stage -> instance.isAt(stage.name(), true))
                    .forEach(stage -> unpark(partition, instance, stage));
        }
    }

    boolean wantsRedrive(ShopPartition partition, InstanceView instance) {
        return instance.phase() == InstancePhase.DEAD_LETTERED
                && hasSafeguards()
                && redrives.computeIfAbsent(
                        partition.order(instance), _ -> dice.chance(0.5) || wasWarnedOf(instance));
    }

    /**
     * The clerk must see to a dead letter only if the plan has named its stage, and no refund was
     * due. All others are left to the ledger.
     */
    private boolean wasWarnedOf(InstanceView instance) {
        List<String> guarded = shop.stage(ShopGraph.REFUND).onFailure();
        return !instance.isCancelling()
                && instance.stages().stream()
                        .noneMatch(stage ->
                                stage.state() == StageState.FAILED
                                        && guarded.contains(stage.name()))
                && instance.notes().stream()
                        .anyMatch(note ->
                                note.kind() == TimelineNote.Kind.DEAD_LETTERED
                                        && shop.graph.warnsOf(
                                                instance.graph().stage(note.stage()).name()));
    }

    private boolean hasSafeguards() {
        return shop.scene.controller().state().featureLevel() >= FeatureLevel.OUTCOMES;
    }

    /** Tells the ledger of the stages that were given up before any cancellation. */
    void readTimeline(ShopPartition partition, InstanceView instance) {
        TimelineNote before = null;
        for (TimelineNote note : instance.notes()) {
            if (note.kind() == TimelineNote.Kind.DROPPED) {
                shop.scene.reached(ShopSituation.OUTPUT_DROPPED);
            }
            if (note.kind() == TimelineNote.Kind.COMPENSATING) {
                return;
            }
            boolean givenUp =
                    note.kind() == TimelineNote.Kind.PARKED
                            || note.kind() == TimelineNote.Kind.GIVEN_UP
                            || note.kind() == TimelineNote.Kind.DEAD_LETTERED;
            if (givenUp
                    && note.stage() >= 0
                    && noted.add(List.of(partition.index, instance.offset(), note))) {
                givenUp(
                        partition.order(instance),
                        instance.graph().stage(note.stage()),
                        note.item());
                judge(partition.order(instance), instance, note, before);
            }
            before = note;
        }
    }

    private void judge(
            String order, InstanceView instance, TimelineNote note, @Nullable TimelineNote before) {
        StageSpec stage = instance.graph().stage(note.stage());
        if (stage.await() != null || (stage.each() != null && note.item() < 0)) {
            return;
        }
        Work work =
                Handlers.work(
                        order, stage.name(), note.item() < 0 ? "" : Handlers.item(note.item()));
        if (note.kind() == TimelineNote.Kind.GIVEN_UP) {
            shop.ledger.compensated(work);
        }
        // The line of a failure explains the one that follows it.
        boolean follows =
                before != null
                        && before.kind() == TimelineNote.Kind.FAILED
                        && before.stage() == note.stage();
        if (follows || note.kind() == TimelineNote.Kind.GIVEN_UP) {
            shop.ledger.explained(work, before != null && follows ? before.text() : note.text());
        }
    }

    /** Notes a result that the leader has called too late, unless its stage had ended by then. */
    void heardLateResult(ShopPartition partition, long offset, Work work, String stage) {
        for (InstanceView instance : partition.instances()) {
            if (instance.offset() == offset && instance.isAt(stage, false)) {
                readTimeline(partition, instance);
                shop.ledger.returned(work);
                shop.scene.reached(ShopSituation.RESULT_LATE);
            }
        }
    }

    private void givenUp(String order, StageSpec stage, int item) {
        if (stage.awaitsEvent()) {
            shop.ledger.missed(order, shop.awaitedType(stage.name()));
        } else if (stage.onFailure().isEmpty() && (stage.each() == null || item >= 0)) {
            shop.ledger.givenUp(
                    Handlers.work(order, stage.name(), item < 0 ? "" : Handlers.item(item)),
                    stage.maxAttempts());
        }
    }

    /** Lets the charge of a shipped order stand, and undoes all other work. */
    private void decide(ShopPartition partition, InstanceView instance, StageSpec stage) {
        boolean refund = stage.name().equals(ShopGraph.REFUND);
        int ship = instance.graph().spec().stageIndex(ShopGraph.SHIP);
        if (refund && instance.stages().get(ship).state() == StageState.DONE) {
            shop.scene.reached(ShopSituation.UNDECIDED_REFUND_ABANDONED);
            send(partition, request(PipelineOrder.ORDER_CANCEL, instance).setAbandon(true));
            return;
        }
        if (refund) {
            shop.scene.reached(ShopSituation.UNDECIDED_REFUND_RUN);
        }
        send(partition, request(PipelineOrder.ORDER_RETRY, instance).setStage(stage.name()));
    }

    private void unpark(ShopPartition partition, InstanceView instance, StageSpec stage) {
        if (instance.isUndecided()) {
            decide(partition, instance, stage);
            return;
        }
        if (shop.plan.muteCarrier() && stage.name().equals(ShopGraph.SHIP)) {
            shop.scene.reached(ShopSituation.SHIPMENT_PARKED_BY_DEFAULT);
        }
        // A look at the ledger would block the key of a compensation, which must still run.
        boolean resolvable =
                hasSafeguards() && stage.await() == null && stage.onFailure().isEmpty();
        if (dice.chance(0.3)) {
            cancel(partition, instance);
        } else if (resolvable && dice.chance(0.6)) {
            resolve(partition, instance, stage);
        } else {
            // A retry of all stages that a cancellation overtakes would choose the refund.
            boolean alone = shop.graph.hasUnlistedAside();
            send(
                    partition,
                    request(
                                    dice.chance(0.3)
                                            ? PipelineOrder.ORDER_RETRY_LATEST
                                            : PipelineOrder.ORDER_RETRY,
                                    instance)
                            .setStage(dice.chance(0.5) || alone ? stage.name() : ""));
        }
    }

    private void resolve(ShopPartition partition, InstanceView instance, StageSpec stage) {
        int position = instance.graph().spec().stageIndex(stage.name());
        int item =
                instance.notes().reversed().stream()
                        .filter(note ->
                                note.stage() == position && note.kind() == TimelineNote.Kind.PARKED)
                        .mapToInt(TimelineNote::item)
                        .findFirst()
                        .orElse(-1);
        if (stage.each() != null && item < 0) {
            return;
        }
        boolean done = shop.ledger.lookUp(partition.key(instance, stage.name(), item));
        Handlers.Result result =
                done
                        ? handlers.done(stage.name(), item < 0 ? "" : Handlers.item(item))
                        : Handlers.Result.of(TaskReportKind.TASK_REJECT);
        PipelineOrderRequest.Builder request =
                request(PipelineOrder.ORDER_RESOLVE, instance)
                        .setStage(stage.name())
                        .setResult(result.report());
        if (item >= 0) {
            request.setIndex(item);
        }
        send(
                partition,
                request,
                result.values(),
                () ->
                        shop.scene.reached(
                                done
                                        ? ShopSituation.RESOLVED_AS_DONE
                                        : ShopSituation.RESOLVED_AS_REJECTED));
    }

    private static PipelineOrderRequest.Builder request(
            PipelineOrder order, InstanceView instance) {
        return PipelineOrderRequest.newBuilder()
                .setOrder(order)
                .setOffset(instance.offset())
                .setRun(instance.run());
    }

    private void send(ShopPartition partition, PipelineOrderRequest.Builder request) {
        send(partition, request, List.of(), () -> {});
    }

    private void send(
            ShopPartition partition,
            PipelineOrderRequest.Builder request,
            List<String> values,
            Runnable done) {
        PipelineLink link = shop.connect(partition);
        if (link != null) {
            link.order(request.setAt(partition.at).build(), values, _ -> done.run());
        }
    }
}
