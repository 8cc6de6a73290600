package io.hadron.simulation.ledger;

import io.hadron.core.model.PipelineSpec;
import io.hadron.history.ledger.Work;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.sabotage.LedgerSabotage;
import io.hadron.simulation.world.Dice;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The troubles of a normal week: rate limits, a deploy, results that cannot be stored, and orders
 * that kill or hang their worker. It has dice of its own, so a seed has the same faults without
 * them.
 */
final class OrdinaryDays {
    private static final long SLEEP_MS = 10_000;

    private final Shop shop;
    private final Dice dice;
    private final double limits;
    private final double flaws;
    private final double poisons;
    private final double hangs;
    private final boolean deploys;
    private final Set<String> slept = new HashSet<>();
    private final Set<Work> asked = new HashSet<>();
    private final Map<Work, Boolean> deadly = new HashMap<>();
    private final Set<Death> deaths = new HashSet<>();

    /** An attempt, as its worker knows it. The term is that in which it arrived. */
    record Running(Work work, long round, int attempt, int term) {
        Running before() {
            return new Running(work, round, attempt - 1, term);
        }
    }

    private record Death(Running victim, Running killer) {}

    /**
     * @param happen false = the run has none of these troubles
     */
    OrdinaryDays(Shop shop, long seed, boolean happen) {
        this.shop = shop;
        this.dice = new Dice(seed);
        this.limits = happen ? dice.pick(List.of(0.0, 0.3, 0.7)) : 0;
        this.flaws = happen ? dice.pick(List.of(0.0, 0.0, 0.2)) : 0;
        this.poisons = happen ? dice.pick(List.of(0.0, 0.0, 0.3)) : 0;
        this.hangs = happen && shop.graph.isHasty() ? dice.pick(List.of(0.0, 0.5)) : 0;
        this.deploys =
                happen && dice.chance(0.3) && shop.scene.controller().load() != Load.DISASTERS;
    }

    /** Applies a revision with a further output at some time. */
    void planDeploy(Consumer<PipelineSpec> apply) {
        if (deploys) {
            shop.scene.scheduler.after(
                    dice.between(500, 3_000),
                    () -> apply.accept(shop.graph.withOutput(LedgerSabotage.NEW_OUTPUT)));
        }
    }

    private boolean strikes(double probability) {
        return shop.scene.isFaulty() && dice.chance(probability);
    }

    /** Returns the answer to a rate limit, or null if the service takes the call. */
    Handlers.@Nullable Result limited(Work work) {
        // A first "later" is never overdue. An outage can make a second one so.
        boolean once = shop.plan.shortWithin();
        if (once ? !asked.add(work) : !strikes(limits)) {
            return null;
        }
        shop.ledger.postponed(work);
        shop.scene.reached(ShopSituation.POSTPONED);
        boolean afterPause =
                once && shop.resumeMs > 0 && shop.scene.scheduler.now() >= shop.resumeMs;
        if (afterPause) {
            shop.scene.reached(ShopSituation.POSTPONED_AFTER_PAUSE);
        }
        long delayMs =
                !once && dice.chance(0.1) && slept.add(work.order())
                        ? SLEEP_MS
                        : dice.between(0, 200);
        return new Handlers.Result(
                TaskReport.newBuilder()
                        .setKind(TaskReportKind.TASK_RETRY)
                        .setLater(LedgerSabotage.isPostponed(shop.scene.bug, afterPause))
                        .setDelayMs(delayMs)
                        .setReason("429")
                        .build(),
                List.of());
    }

    /** Returns the result of a handler that has had its effect, as the worker's code makes it. */
    Handlers.Result encoded(ShopPartition partition, Work work, Handlers.Result done) {
        boolean declared = partition.revision() > 1;
        if (deploys && declared && dice.chance(0.5)) {
            shop.ledger.deployed(work);
            return withNewOutput(done);
        }
        if (!strikes(flaws)) {
            return done;
        }
        shop.ledger.unusable(work);
        shop.scene.reached(ShopSituation.RESULT_UNUSABLE);
        // A new worker may come before its document.
        return !declared && dice.chance(0.5)
                ? withNewOutput(done)
                : new Handlers.Result(
                        TaskReport.newBuilder()
                                .setKind(TaskReportKind.TASK_RETRY)
                                .setUnusable(true)
                                .setReason("a date is no JSON")
                                .build(),
                        List.of());
    }

    private static Handlers.Result withNewOutput(Handlers.Result done) {
        return new Handlers.Result(
                done.report().toBuilder()
                        .addOutputs(TaskOutput.newBuilder().setName(LedgerSabotage.NEW_OUTPUT))
                        .build(),
                Stream.concat(done.values().stream(), Stream.of("T-1")).toList());
    }

    /** Returns how much longer than usual a handler takes after its call. */
    int hangMs(Work work) {
        if (!strikes(hangs)) {
            return 0;
        }
        shop.ledger.mishap(work, "hangs");
        return dice.between(500, 900);
    }

    /** Tells whether each attempt at a work kills its worker, as long as the faults last. */
    boolean kills(Work work) {
        return shop.scene.isFaulty()
                && poisons > 0
                && deadly.computeIfAbsent(work, _ -> dice.chance(poisons));
    }

    /**
     * Notes that an attempt has killed the worker of another one, at a stage with so many attempts.
     */
    void killed(Running victim, Running killer, int attempts) {
        deaths.add(new Death(victim, killer));
        // A short time limit ends an attempt while its handler still runs.
        if (victim.attempt == attempts
                && killer.attempt == attempts
                && victim.term == killer.term
                && !shop.graph.isHasty()
                && deaths.contains(new Death(victim.before(), killer.before()))) {
            shop.ledger.draggedDown(victim.work, killer.work);
        }
    }
}
