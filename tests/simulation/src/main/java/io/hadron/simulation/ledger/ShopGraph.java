package io.hadron.simulation.ledger;

import io.hadron.core.cluster.planner.PipelineHazards;
import io.hadron.core.cluster.planner.Warning;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.Problem;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.world.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a workflow around charge, ship and refund. It follows the guide's advice, so an unbalanced
 * order is the broker's fault: the refund names every stage between the charge and the shipment,
 * and mostly the shipment too. A careful author also says for each stage whether an unknown outcome
 * is parked or looked up.
 */
final class ShopGraph {
    static final String TRIGGER = "order.created";
    static final String WITHDRAWAL = "order.withdrawn";
    static final String CHARGE = "charge";
    static final String SHIP = "ship";
    static final String REFUND = "refund";

    /** Pays back a charge that was given up with an unknown outcome. */
    static final String VOID = "void";

    static final String LABEL = "ship.label";

    private static final Backoff BACK_OFF =
            new Backoff(Duration.ofMillis(20), Duration.ofMillis(200));
    private static final Duration SHORT_LIMIT = Duration.ofMillis(500);

    /** Outlasts the faults, so that no outage explains a late result. */
    private static final Duration LONG_LIMIT = Duration.ofSeconds(12);

    final ShopPlan plan;

    private final Dice dice;
    private final int level;
    private final boolean safeguards;
    private final boolean hasty;
    private final List<Draft> drafts = new ArrayList<>();
    private final PipelineSpec spec;
    private boolean unlistedAside;

    /**
     * @param level a lower feature level gives the same graph without the newer fields
     */
    ShopGraph(long seed, int level, ShopPlan plan) {
        this.plan = plan;
        this.dice = new Dice(seed);
        this.level = level;
        this.safeguards = level >= FeatureLevel.OUTCOMES;
        this.hasty = dice.chance(0.25);
        drawStages();
        List<StageSpec> stages =
                new ArrayList<>(drafts.stream().map(draft -> draft.spec(draft.outputs)).toList());
        if (dice.chance(0.3)) {
            Collections.shuffle(stages, dice.asRandom());
        }
        boolean waits = stages.stream().anyMatch(StageSpec::awaitsEvent);
        var events =
                new EventRules(
                        safeguard(0.4) ? List.of(WITHDRAWAL) : List.of(),
                        safeguard(0.4) && waits ? Duration.ofMinutes(10) : null,
                        null);
        // A plan warns that a dead letter of an unlisted shipment leaves the charge.
        this.spec =
                new PipelineSpec(
                        WorkflowPlan.INPUT.name(),
                        List.of(TRIGGER),
                        dice.pick(List.of(1, 2, 100, 100)),
                        dice.chance(0.2) ? Ordering.KEY : Ordering.NONE,
                        new StartPosition.First(),
                        PipelineSpec.DEFAULT_HISTORY,
                        dice.chance(0.3) && !plan.unlistedShip()
                                ? WorkflowPlan.RESULTS.name()
                                : null,
                        stages,
                        dice.chance(0.5) && !plan.defaults(),
                        events);
    }

    PipelineSpec spec() {
        return spec;
    }

    /**
     * Returns the same workflow, in which each stage with a worker has a further optional output.
     */
    PipelineSpec withOutput(String name) {
        List<StageSpec> stages = new ArrayList<>();
        for (StageSpec stage : spec.stages()) {
            Draft draft =
                    drafts.stream()
                            .filter(each -> each.name.equals(stage.name()))
                            .findFirst()
                            .orElseThrow();
            stages.add(
                    stage.await() != null
                            ? stage
                            : draft.spec(
                                    Stream.concat(
                                                    stage.outputs().stream(),
                                                    Stream.of(
                                                            new StageSpec.Output(
                                                                    name, null, true, false)))
                                            .toList()));
        }
        return new PipelineSpec(
                spec.input(),
                spec.triggers(),
                spec.maxParallel(),
                spec.ordering(),
                spec.start(),
                spec.history(),
                spec.deadLetter(),
                stages,
                spec.unique(),
                spec.events());
    }

    /** Tells whether a stage that the refund does not list can be open after the shipment. */
    boolean hasUnlistedAside() {
        return unlistedAside;
    }

    /** Tells whether a slow network can exceed the time limit of an attempt. */
    boolean isHasty() {
        return hasty;
    }

    /**
     * Tells whether a plan says that a dead letter of this stage leaves the charge. It may refuse
     * such a document, but older versions have stored them.
     */
    boolean warnsOf(String stage) {
        PipelineHazards hazards = PipelineHazards.of(List.of(WorkflowPlan.wish(spec)));
        return Stream.concat(
                        hazards.warnings().stream().map(Warning::message),
                        hazards.problems().stream().map(Problem::message))
                .anyMatch(text ->
                        text.contains("if " + stage + " is given up")
                                && text.contains("undo " + CHARGE));
    }

    private boolean safeguard(double probability) {
        return dice.chance(probability) && safeguards;
    }

    private void drawStages() {
        List<Draft> checks = segments(List.of());
        Draft charge = add(CHARGE, checks).gives("paid", false, false);
        int first = drafts.size();
        Draft ship = add(SHIP, segments(List.of(charge))).gives("label", false, false);
        List<Draft> guarded = List.copyOf(drafts.subList(first, drafts.size()));
        Draft refund = add(REFUND, List.of()).needs("charge.paid");
        guarded.stream()
                .filter(stage -> stage.onFailure.isEmpty())
                .forEach(stage -> refund.onFailure.add(stage.name));
        guarded.stream()
                .filter(stage -> !stage.onFailure.isEmpty() && dice.chance(0.5))
                .forEach(stage -> refund.after.add(stage.name));
        if (plan.unlistedShip() && refund.onFailure.size() > 1) {
            refund.onFailure.remove(SHIP);
        }
        charge.parks = safeguards;
        ship.parks = safeguards;
        if (dice.chance(0.15)) {
            charge.gives("coupon", true, false);
            refund.needs("charge.coupon");
        }
        if (dice.chance(0.25)) {
            charge.parks = false;
            add(VOID, List.of()).onFailure.add(CHARGE);
        }
        // A refund that sees the label may be called although the order is shipped.
        boolean seesLabel = safeguard(0.4);
        if (seesLabel) {
            refund.uses.add(StageSpec.Dependency.parse(LABEL));
        }
        if (dice.chance(0.45)) {
            Draft aside =
                    block(
                            dice.pick(List.of(checks, List.of(charge), List.of(ship))),
                            "reply.aside");
            if (dice.chance(0.6) && seesLabel) {
                refund.onFailure.add(aside.name);
            } else {
                unlistedAside = true;
            }
        } else if (dice.chance(0.35)) {
            ship.parks = false;
        }
    }

    /** Adds blocks in one or two lanes, and returns their last stages. */
    private List<Draft> segments(List<Draft> before) {
        List<Draft> ends = before;
        for (int i = dice.pick(List.of(0, 0, 1, 1, 1, 2)); i > 0; i--) {
            Draft left = block(ends, "reply.left");
            ends = dice.chance(0.25) ? List.of(left, block(ends, "reply.right")) : List.of(left);
        }
        return ends;
    }

    private Draft block(List<Draft> before, String type) {
        int number = drafts.size();
        return switch (dice.between(0, 7)) {
            case 0, 1 -> add("step" + number, before);
            case 2 -> branch(number, before);
            case 3 -> list(number, before);
            case 4 -> {
                Draft sleep = add("sleep" + number, before);
                sleep.await = new StageSpec.Await(List.of(), Duration.ofMillis(150), false);
                yield sleep;
            }
            default -> await(number, before, type);
        };
    }

    private Draft branch(int number, List<Draft> before) {
        Draft check = add("check" + number, before).gives("suspect", true, false);
        return add("review" + number, List.of())
                .needs(check.name + ".suspect")
                .gives("note", false, false);
    }

    private Draft list(int number, List<Draft> before) {
        Draft split = add("split" + number, before).gives("items", false, true);
        Draft pick = add("pick" + number, List.of()).gives("picked", false, false);
        pick.each = new StageSpec.Dependency(split.name, "items");
        if (dice.chance(0.5)) {
            Draft restock = add("restock" + number, List.of());
            restock.each = new StageSpec.Dependency(pick.name, "picked");
            restock.onFailure.add(pick.name);
        }
        return pick;
    }

    /** The stage behind the wait shows the ledger which event has arrived. */
    private Draft await(int number, List<Draft> before, String type) {
        Draft wait = add("wait" + number, before);
        Duration limit = dice.chance(0.5) ? Duration.ofMillis(dice.between(500, 2_500)) : null;
        boolean continues = safeguard(0.6) && limit != null;
        wait.await = new StageSpec.Await(List.of(type), limit, continues);
        Draft read = add("read" + number, List.of());
        if (!continues) {
            return read.needs(wait.name + ".event");
        }
        read.uses.add(new StageSpec.Dependency(wait.name, "event"));
        read.uses.add(new StageSpec.Dependency(wait.name, "timeout"));
        return read;
    }

    private Draft add(String name, List<Draft> before) {
        Draft stage = new Draft(name);
        for (Draft earlier : before) {
            if (safeguard(0.5) && !earlier.outputs.isEmpty()) {
                stage.uses.add(
                        new StageSpec.Dependency(earlier.name, earlier.outputs.getFirst().name()));
            } else {
                stage.after.add(earlier.name);
            }
        }
        drafts.add(stage);
        return stage;
    }

    private final class Draft {
        final String name;
        final List<String> after = new ArrayList<>();
        final List<StageSpec.Dependency> dependencies = new ArrayList<>();
        final List<StageSpec.Dependency> uses = new ArrayList<>();
        final List<StageSpec.Output> outputs = new ArrayList<>();
        final List<String> onFailure = new ArrayList<>();
        final int attempts = dice.between(1, 3);
        boolean parks = safeguard(0.2);
        StageSpec.@Nullable Await await;
        StageSpec.@Nullable Dependency each;

        Draft(String name) {
            this.name = name;
        }

        Draft gives(String output, boolean optional, boolean many) {
            outputs.add(
                    new StageSpec.Output(
                            output,
                            dice.chance(0.15) ? WorkflowPlan.RESULTS : null,
                            optional,
                            many));
            return this;
        }

        Draft needs(String output) {
            dependencies.add(StageSpec.Dependency.parse(output));
            return this;
        }

        StageSpec spec(List<StageSpec.Output> all) {
            return new StageSpec(
                    name,
                    after,
                    dependencies,
                    all,
                    hasty ? SHORT_LIMIT : LONG_LIMIT,
                    attempts,
                    BACK_OFF,
                    await,
                    each,
                    onFailure,
                    uses,
                    onUnknown(),
                    plan.shortWithin() && await == null
                            ? ShopPlan.SHORT_TIME
                            : Postponement.DEFAULT_WITHIN,
                    null,
                    null,
                    null,
                    null);
        }

        private OnUnknown onUnknown() {
            if (plan.defaults() || await != null) {
                return OnUnknown.DEFAULT;
            }
            if (parks) {
                return OnUnknown.PARK;
            }
            return level >= FeatureLevel.SAFE_DEFAULTS ? OnUnknown.FAIL : OnUnknown.DEFAULT;
        }
    }
}
