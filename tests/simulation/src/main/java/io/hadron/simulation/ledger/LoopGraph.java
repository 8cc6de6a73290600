package io.hadron.simulation.ledger;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.EndRules;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartLimit;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TenantSpec;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws a subscription, whose rounds end with a bill, and the pipeline that it calls. The name of a
 * stage begins with its role, by which {@link LoopHandlers} knows what to do.
 */
final class LoopGraph {
    static final QualifiedName CHILD = QualifiedName.parse("simulated/child");
    static final QualifiedName CALLS = QualifiedName.parse("simulated/calls");
    static final String BILL = "bill";
    static final String UNDO = "undo";
    static final String WORK = "work";
    static final String AGAIN = "again";
    static final String RESULT = "result";
    static final String REPLY = "reply.given";
    static final String RELEASE = "child.released";
    static final String TICKET = "child.ticket";

    private static final Backoff BACK_OFF =
            new Backoff(Duration.ofMillis(20), Duration.ofMillis(200));

    final QualifiedName childInput;
    final PipelineSpec parent;
    final PipelineSpec child;

    private final Dice dice;
    private final PlantedBug bug;
    private final OnUnknown onUnknown;
    private final List<StageSpec> stages = new ArrayList<>();

    /**
     * @param revision two revisions of one seed differ only in the attempts of the bill
     */
    LoopGraph(long seed, PlantedBug bug, int revision) {
        this.dice = new Dice(seed);
        this.bug = bug;
        this.onUnknown = seed % 3 == 0 ? OnUnknown.FAIL : OnUnknown.DEFAULT;
        this.childInput = dice.chance(0.4) ? WorkflowPlan.INPUT : CALLS;
        drawChild();
        this.child =
                pipeline(
                        childInput,
                        bug == PlantedBug.LEDGER_LOOP_CHILD_TRIGGERED ? TICKET : "never",
                        false,
                        EventRules.NONE,
                        List.of(new StageSpec.Dependency(WORK, RESULT)));
        drawParent(revision);
        this.parent =
                pipeline(
                        WorkflowPlan.INPUT,
                        ShopGraph.TRIGGER,
                        dice.chance(0.5),
                        new EventRules(List.of(ShopGraph.WITHDRAWAL), null, null),
                        List.of());
    }

    private PipelineSpec pipeline(
            QualifiedName input,
            String trigger,
            boolean unique,
            EventRules events,
            List<StageSpec.Dependency> returns) {
        if (dice.chance(0.3)) {
            Collections.shuffle(stages, dice.asRandom());
        }
        var spec =
                new PipelineSpec(
                        input.name(),
                        List.of(trigger),
                        dice.pick(List.of(1, 2, 100, 100)),
                        dice.chance(0.2) ? Ordering.KEY : Ordering.NONE,
                        new StartPosition.First(),
                        PipelineSpec.DEFAULT_HISTORY,
                        dice.chance(0.3) ? WorkflowPlan.RESULTS.name() : null,
                        List.copyOf(stages),
                        unique,
                        events);
        stages.clear();
        List<String> states =
                EndRules.STATES.stream()
                        .filter(state ->
                                bug != PlantedBug.LEDGER_LOOP_END_UNREPORTED
                                        || !state.equals("cancelled"))
                        .toList();
        return spec.with(
                new EndRules(
                        returns,
                        new EndRules.Events(WorkflowPlan.RESULTS.name(), states),
                        null,
                        dice.chance(0.15) ? Duration.ofMillis(dice.between(1_000, 5_000)) : null),
                dice.chance(0.3) ? new TenantSpec(null, dice.between(1, 2)) : null,
                false);
    }

    private void drawChild() {
        Draft work = new Draft(WORK).gives(RESULT, false, false);
        if (dice.chance(0.5)) {
            Draft hold = new Draft("hold");
            hold.await = new StageSpec.Await(List.of(RELEASE), null, false);
            work.after.add(hold.add());
        }
        if (dice.chance(0.3)) {
            work.gives(AGAIN, true, false).uses.add(new StageSpec.Dependency(WORK, AGAIN));
            work.repeat = new RepeatSpec(AGAIN, WORK, 9, false);
        }
        work.add();
        if (dice.chance(0.4)) {
            Draft undo = new Draft("unwork");
            undo.onFailure.add(WORK);
            undo.undoes = List.of();
            undo.add();
        }
    }

    private void drawParent(int revision) {
        List<String> before = dice.chance(0.3) ? List.of(new Draft("open").add()) : List.of();
        int first = stages.size();
        boolean waits = false;
        for (int i = dice.between(0, 3); i > 0; i--) {
            int kind = dice.between(0, 5);
            before = List.of(kind == 5 && !waits ? await(before) : block(kind, before));
            waits |= kind == 5;
        }
        Draft bill = inRound(BILL, before).gives(AGAIN, true, false);
        bill.attempts += revision - 1;
        bill.repeat =
                new RepeatSpec(
                        AGAIN,
                        stages.size() > first ? stages.get(first).name() : BILL,
                        dice.pick(List.of(2, 9, 9)),
                        dice.chance(0.5));
        bill.add();
        if (dice.chance(0.5)) {
            Draft close = new Draft("close");
            close.after.add(BILL);
            close.add();
        }
        if (dice.chance(0.6)) {
            Draft undo = new Draft(UNDO);
            stages.stream().skip(first).map(StageSpec::name).forEach(undo.onFailure::add);
            undo.undoes = List.of();
            undo.add();
        }
    }

    private String block(int kind, List<String> before) {
        int number = stages.size();
        if (kind == 0) {
            Draft sleep = new Draft("sleep" + number);
            sleep.after.addAll(before);
            sleep.await = new StageSpec.Await(List.of(), Duration.ofMillis(100), false);
            return sleep.add();
        }
        if (kind == 1) {
            return inRound("step" + number, before).add();
        }
        boolean many = kind == 2;
        Draft plan = inRound("plan" + number, before);
        plan.outputs.add(
                new StageSpec.Output(
                        "tickets",
                        bug == PlantedBug.LEDGER_LOOP_CHILD_TRIGGERED ? childInput : null,
                        false,
                        many));
        var tickets = new StageSpec.Dependency(plan.add(), "tickets");
        Draft call = new Draft("call" + number).gives(RESULT, false, false);
        call.each = many ? tickets : null;
        call.call = new CallSpec(CHILD.name(), many ? null : tickets);
        Draft collect = inRound("collect" + number, List.of());
        collect.needs.add(tickets);
        collect.needs.add(new StageSpec.Dependency(call.add(), RESULT));
        return collect.add();
    }

    private String await(List<String> before) {
        Draft wait = new Draft("wait");
        wait.after.addAll(before);
        wait.await = new StageSpec.Await(List.of(REPLY), null, false, dice.chance(0.5));
        Draft read = inRound("read", List.of());
        read.needs.add(new StageSpec.Dependency(wait.add(), "event"));
        return read.add();
    }

    /** The last bill tells a handler its round, so the ledger need not trust the broker's count. */
    private Draft inRound(String name, List<String> before) {
        Draft stage = new Draft(name);
        stage.after.addAll(before);
        stage.uses.add(new StageSpec.Dependency(BILL, AGAIN));
        return stage;
    }

    private final class Draft {
        final String name;
        final List<String> after = new ArrayList<>();
        final List<StageSpec.Dependency> needs = new ArrayList<>();
        final List<StageSpec.Dependency> uses = new ArrayList<>();
        final List<StageSpec.Output> outputs = new ArrayList<>();
        final List<String> onFailure = new ArrayList<>();
        int attempts = dice.between(1, 3);
        StageSpec.@Nullable Await await;
        StageSpec.@Nullable Dependency each;
        @Nullable RepeatSpec repeat;
        @Nullable CallSpec call;
        @Nullable List<String> undoes;

        Draft(String name) {
            this.name = name;
        }

        Draft gives(String output, boolean optional, boolean many) {
            outputs.add(new StageSpec.Output(output, null, optional, many));
            return this;
        }

        String add() {
            StartLimit limit =
                    await == null && call == null && dice.chance(0.12)
                            ? new StartLimit(
                                    dice.pick(List.of(0, 20)),
                                    StartLimit.SECOND,
                                    dice.between(1, 2))
                            : null;
            stages.add(
                    new StageSpec(
                            name,
                            after,
                            needs,
                            outputs,
                            Duration.ofSeconds(3),
                            attempts,
                            BACK_OFF,
                            await,
                            each,
                            onFailure,
                            uses,
                            await == null && call == null ? onUnknown : OnUnknown.DEFAULT,
                            Postponement.DEFAULT_WITHIN,
                            repeat,
                            call,
                            limit,
                            undoes));
            return name;
        }
    }
}
