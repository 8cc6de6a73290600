package io.hadron.simulation.ledger;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.QualifiedName;
import io.hadron.history.ledger.Decision;
import io.hadron.proto.wire.StateStep;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.PlantedBug;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Moves the shop to another site, by a backup or a link. A site is a namespace, so both sides share
 * the faults of the run. The sites write to one stream of results, of which {@link Results} counts
 * only the part that a copy would have. The new site is paused until the clerk resumes it.
 */
final class Relocation {
    private static final int RETRY_MS = 100;

    private interface Step {
        void run(Consumer<Boolean> then);
    }

    private final Shop shop;
    private final RunScene scene;
    private final LedgerRun run;
    private final Results results;
    private final Disaster kind;
    private final Runnable then;
    private final QualifiedName input;
    private final List<PartitionMove> parts = new ArrayList<>();
    private List<Decision> point = List.of();
    private List<ShopPartition> site = List.of();
    private long resultsEnd;
    private long inputEnds = -1;
    private boolean promoted;

    Relocation(Shop shop, LedgerRun run, Results results, Disaster kind, Runnable then) {
        this.shop = shop;
        this.scene = shop.scene;
        this.run = run;
        this.results = results;
        this.kind = kind;
        this.then = then;
        this.input = QualifiedName.parse("site" + (shop.era + 1) + "/" + WorkflowPlan.INPUT.name());
    }

    void begin() {
        if (!create()) {
            scene.scheduler.after(RETRY_MS, this::begin);
            return;
        }
        for (ShopPartition from : shop.partitions) {
            parts.add(
                    new PartitionMove(
                            scene,
                            from.at.getGroup(),
                            scene.controlGroup(ControlGroupKind.SPC, input, from.index)));
        }
        switch (kind) {
            case RESTORE -> insist(cut(), this::restart, () -> later(1_000, this::restore));
            case PLANNED_PROMOTION ->
                    insist(
                            round(parts),
                            this::restart,
                            () -> later(500, () -> run.close(this::handOver)));
            default -> {
                parts.forEach(this::follow);
                later(2_500, this::promote);
            }
        }
    }

    private boolean create() {
        var wish = scene.stream(shop.input).spec().withMirror(new MirrorSpec.Restored("a copy"));
        boolean created =
                scene.apply(
                        MetadataCommand.ApplyChangeSet.of(
                                ChangeSet.apply(
                                        "",
                                        List.of(
                                                new DesiredObject(
                                                        input.namespace().value(),
                                                        Labels.NONE,
                                                        NamespaceSpec.UNLIMITED,
                                                        Origin.NONE),
                                                new DesiredObject(
                                                        input, Labels.NONE, wish, Origin.NONE),
                                                new DesiredObject(
                                                        input.sibling(WorkflowPlan.RESULTS.name()),
                                                        Labels.NONE,
                                                        scene.stream(WorkflowPlan.RESULTS).spec(),
                                                        Origin.NONE),
                                                new DesiredObject(
                                                        input.sibling(WorkflowPlan.PIPELINE.name()),
                                                        Labels.NONE,
                                                        shop.graph.spec(),
                                                        Origin.NONE)),
                                        ChangeSet.Options.NONE),
                                0));
        if (created) {
            site = run.watch(input);
        } else if (!scene.isFaulty()) {
            scene.apply(
                    new MetadataCommand.SetNodeMode(
                            scene.dice.pick(scene.cluster.nodes()), NodeMode.ACTIVE));
        }
        return created;
    }

    private List<Step> cut() {
        boolean holds = scene.bug != PlantedBug.DISASTER_CUT_WITHOUT_HOLD;
        return List.of(
                export(parts, StateStep.STATE_READ),
                now(() -> point = shop.ledger.point()),
                export(parts, holds ? StateStep.STATE_HOLD : StateStep.STATE_FREEZE),
                each(parts, PartitionMove::readEnd),
                now(() -> resultsEnd = results.end()),
                export(holds ? parts : List.of(), StateStep.STATE_RELEASE),
                export(parts, StateStep.STATE_READ),
                each(parts, PartitionMove::readRecords));
    }

    private void restore() {
        insist(
                List.of(
                        each(parts, PartitionMove::importRecords),
                        each(parts, PartitionMove::importState)),
                () -> {},
                this::promote);
    }

    private List<Step> round(List<PartitionMove> of) {
        return List.of(
                export(of, StateStep.STATE_READ),
                export(of, StateStep.STATE_FREEZE),
                export(of, StateStep.STATE_READ),
                each(of, PartitionMove::readEnd),
                each(of, PartitionMove::readRecords),
                each(of, PartitionMove::importRecords),
                each(of, PartitionMove::importState));
    }

    private void follow(PartitionMove part) {
        insist(round(List.of(part)), part::restart, () -> later(600, () -> follow(part)));
    }

    /** Repeats rounds until one has found nothing new. */
    private void handOver() {
        point = shop.ledger.point();
        resultsEnd = results.end();
        insist(
                round(parts),
                this::restart,
                () -> {
                    long before = inputEnds;
                    inputEnds = parts.stream().mapToLong(PartitionMove::end).sum();
                    if (before == inputEnds
                            && parts.stream()
                                    .noneMatch(part ->
                                            part.summary.getChanged()
                                                    || part.summary.getUnplaced() > 0)) {
                        promote();
                    } else {
                        handOver();
                    }
                });
    }

    private void promote() {
        promoted = true;
        boolean forced = kind == Disaster.FORCED_PROMOTION;
        if (!scene.apply(
                new MirrorCommand.Promote(
                        List.of(new MirrorCommand.Promoted(scene.stream(input).id(), 0, List.of())),
                        forced,
                        0))) {
            throw new IllegalStateException("the promotion of " + input + " was refused");
        }
        if (forced) {
            results.waive();
        } else {
            results.cut(shop.partitions, resultsEnd);
        }
        run.survive(kind, point, partition -> parts.get(partition).imported());
        shop.input = input;
        shop.partitions.clear();
        shop.partitions.addAll(site);
        then.run();
    }

    // ------------------------------------------------------------------ steps

    private void restart() {
        parts.forEach(PartitionMove::restart);
    }

    private void later(int mostMs, Runnable action) {
        scene.scheduler.after(scene.dice.between(0, mostMs), action);
    }

    private static Step now(Runnable action) {
        return done -> {
            action.run();
            done.accept(true);
        };
    }

    private Step export(List<PartitionMove> of, StateStep step) {
        return each(of, (part, done) -> part.export(step, done));
    }

    /** Each partition gets its request at another time. */
    private Step each(List<PartitionMove> of, BiConsumer<PartitionMove, Consumer<Boolean>> action) {
        return of.isEmpty()
                ? now(() -> {})
                : done -> {
                    List<Boolean> answers = new ArrayList<>();
                    Consumer<Boolean> collect =
                            good -> {
                                answers.add(good);
                                if (answers.size() == of.size()) {
                                    done.accept(!answers.contains(false));
                                }
                            };
                    of.forEach(part ->
                            later(
                                    scene.dice.pick(List.of(0, 20, 200)),
                                    () -> action.accept(part, collect)));
                };
    }

    /** Runs the steps, and begins again after each failure. */
    private void insist(List<Step> steps, Runnable onFailure, Runnable done) {
        perform(
                steps,
                done,
                () -> {
                    onFailure.run();
                    scene.scheduler.after(RETRY_MS, () -> insist(steps, onFailure, done));
                });
    }

    private void perform(List<Step> steps, Runnable done, Runnable failed) {
        if (promoted) {
            return;
        }
        if (steps.isEmpty()) {
            done.run();
            return;
        }
        steps.getFirst()
                .run(good -> {
                    if (good) {
                        perform(steps.subList(1, steps.size()), done, failed);
                    } else {
                        failed.run();
                    }
                });
    }
}
