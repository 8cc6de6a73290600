package io.hadron.simulation.ledger;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.history.Rule;
import io.hadron.history.ledger.Breach;
import io.hadron.history.ledger.Decision;
import io.hadron.history.ledger.Ledger;
import io.hadron.history.ledger.Promise;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.LedgerSabotage;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Mixture;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/** A run of the shop: its workflow, the changes of its cluster, and the ledger's verdict. */
public final class LedgerRun implements RunPart {
    /** After this time without faults, an order that is still open will not end. */
    private static final int PATIENCE_MS = 50_000;

    private static final String RESTLESS = "the shop does not come to rest";

    private final RunScene scene;
    private final Dice dice;
    final Shop shop;
    private final Shoppers shoppers;
    private final Handlers handlers;
    private final Clerk clerk;
    private final DefaultTrials trials;
    private final Map<String, ShopWorker> workers = new TreeMap<>();

    /** The orders whose instances were seen. */
    private final Set<String> known = new HashSet<>();

    /** The most workers of a stage on one partition. */
    private final int crew;

    private long healedMs;

    /**
     * @param defaults the documents have no safety options
     */
    public LedgerRun(RunScene scene, Surroundings around, Mixture mixture, boolean defaults) {
        this.scene = scene;
        this.dice = scene.dice;
        this.crew = dice.pick(List.of(1, 1, 2));
        long graphSeed = dice.between(0, 1 << 30);
        // A run with disasters or dense streams is founded at the newest level.
        boolean steady = scene.controller().state().featureLevel() == FeatureLevel.NEWEST;
        boolean raisesLater = dice.chance(0.1) && !steady && scene.bug == PlantedBug.NONE;
        int earlier = defaults ? FeatureLevel.HANDLERS : FeatureLevel.WORKFLOWS;
        int level = raisesLater ? earlier : LedgerSabotage.level(scene.bug);
        boolean safeguards = level >= FeatureLevel.OUTCOMES;
        ShopPlan plan =
                defaults
                        ? ShopPlan.ofDefaults(new Dice(graphSeed + 1), scene.controller().load())
                        : ShopPlan.CAREFUL;
        this.shop =
                new Shop(
                        scene,
                        around.forClient(),
                        new ShopGraph(graphSeed, level, plan),
                        own -> new OrdinaryDays(own, ~graphSeed, safeguards));
        this.shoppers = new Shoppers(shop, mixture.control().skewMs());
        this.handlers = new Handlers(shop, shoppers);
        this.clerk = new Clerk(shop, handlers);
        this.trials = new DefaultTrials(shop, clerk);
        if (safeguards && !steady) {
            raiseLevel(level);
        }
        trials.begin();
        resize(dice.pick(List.of(1, 1, 2, 2, 3)));
        declare(shop.graph);
        shop.days.planDeploy(
                spec -> require(apply(WorkflowPlan.wish(LedgerSabotage.spec(scene.bug, spec)))));
        watchPartitions();
        scene.repeat(dice.pick(List.of(1_200, 2_000)), scene::isFaulty, shoppers::order);
        scene.repeat(dice.pick(List.of(700, 2_500, 60_000)), scene::isFaulty, clerk::cancelAny);
        scene.repeat(dice.pick(List.of(500, 3_000)), scene::isFaulty, this::tidy);
        scene.repeat(300, () -> true, this::attend);
        if (dice.chance(0.1)) {
            scene.repeat(
                    3_000,
                    scene::isFaulty,
                    () -> clerk.setPaused(dice.pick(shop.partitions), true));
        }
        if (raisesLater) {
            shop.awaitsRaise = true;
            scene.scheduler.after(dice.between(500, 3_000), () -> upgrade(graphSeed));
        }
        if (dice.chance(0.2) && safeguards && scene.controller().load() != Load.DISASTERS) {
            scene.scheduler.after(dice.between(500, 4_000), this::grow);
        }
        if (mixture.size().nodes() > 1 && dice.chance(0.3)) {
            scene.scheduler.after(
                    dice.between(500, 3_000), () -> dice.pick(shop.partitions).isolateLeader());
        }
    }

    private MetadataOutcome apply(DesiredObject wish) {
        return scene.controller()
                .apply(
                        MetadataCommand.ApplyChangeSet.of(
                                ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE), 0));
    }

    private static void require(MetadataOutcome outcome) {
        if (outcome instanceof MetadataOutcome.Rejected) {
            throw new IllegalStateException("the shop cannot be set up: " + outcome);
        }
    }

    private void raiseLevel(int level) {
        require(
                scene.controller()
                        .apply(
                                new MetadataCommand.RaiseLevel(
                                        scene.controller().state().clusterId(), level, 0)));
    }

    private void declare(ShopGraph graph) {
        require(apply(WorkflowPlan.wish(LedgerSabotage.spec(scene.bug, graph.spec()))));
    }

    /**
     * Orders count as new from the time when every partition has the new rules. A default document
     * stays as it is stored.
     */
    private void upgrade(long graphSeed) {
        if (!open().isEmpty()) {
            scene.reached(ShopSituation.LEVEL_RAISED_UNDER_OPEN_ORDER);
        }
        raiseLevel(FeatureLevel.NEWEST);
        if (shop.plan.defaults()) {
            scene.repeat(
                    100, () -> shop.awaitsRaise, () -> shop.awaitsRaise = !trials.haveAllHeard());
            return;
        }
        var graph = new ShopGraph(graphSeed, FeatureLevel.NEWEST, shop.plan);
        declare(graph);
        scene.repeat(
                100,
                () -> shop.awaitsRaise,
                () -> {
                    if (shop.partitions.stream().allMatch(partition -> partition.revision() > 1)) {
                        shop.graph = graph;
                        shop.awaitsRaise = false;
                    }
                });
    }

    /** The controller refuses this while it has too few nodes for the new replicas. */
    private void resize(int partitions) {
        StreamSpec wish = scene.stream(WorkflowPlan.INPUT).spec().withPartitions(partitions);
        apply(new DesiredObject(WorkflowPlan.INPUT, Labels.NONE, wish, Origin.NONE));
    }

    private void grow() {

        int before = shop.partitions.size();
        resize(before + 1);
        watchPartitions();
        if (shop.partitions.size() > before && !open().isEmpty()) {
            scene.reached(ShopSituation.INPUT_GROWN);
        }
    }

    private void watchPartitions() {
        while (shop.partitions.size() < scene.stream(WorkflowPlan.INPUT).spec().partitions()) {
            var partition =
                    new ShopPartition(scene, shop.input, shop.partitions.size(), this::callWorkers);
            if (shop.plan.shortRetention()) {
                partition.onCommit = () -> readEnded(partition);
            }
            shop.partitions.add(partition);
        }
    }

    /** Ended instances go with the input's retention, so they are read at once. */
    private void readEnded(ShopPartition partition) {
        for (InstanceView instance : partition.instances()) {
            if (instance.phase().isEnded()) {
                known.add(partition.order(instance));
                clerk.readTimeline(partition, instance);
            }
        }
    }

    /** Begins to follow the partitions of another site. */
    List<ShopPartition> watch(QualifiedName input) {
        return shop.partitions.stream()
                .map(each -> new ShopPartition(scene, input, each.index, this::callWorkers))
                .toList();
    }

    void order() {
        shoppers.order();
    }

    /** Stops the customers, and the workers when they have reported their tasks. */
    void close(Runnable then) {
        shop.closed = true;
        workers.values().stream().filter(ShopWorker::isIdle).forEach(ShopWorker::retire);
        workers.values().removeIf(ShopWorker::isIdle);
        scene.scheduler.after(20, workers.isEmpty() ? then : () -> close(then));
    }

    /**
     * Goes on with new workers.
     *
     * @param point the decisions that must stand
     * @param ends by partition, the end of the events that have survived
     */
    void survive(Disaster kind, List<Decision> point, IntToLongFunction ends) {
        scene.trace("shop", kind::name);
        if (!open().isEmpty()) {
            scene.reached(kind);
        }
        workers.values().forEach(ShopWorker::retire);
        workers.clear();
        shop.ledger.resumeFrom(point);
        if (kind != Disaster.PLANNED_PROMOTION) {
            shoppers.lose(ends);
        }
        shop.era++;
        shop.closed = false;
    }

    private void attend() {
        shop.partitions.forEach(this::callWorkers);
        workers.values().stream().filter(worker -> !worker.isIdle()).forEach(ShopWorker::attend);
    }

    /** Workers connect only to stages with tasks. Idle connections would slow the run. */
    private void callWorkers(ShopPartition partition) {
        if (shop.closed || !shop.partitions.contains(partition)) {
            return;
        }
        for (InstanceView instance : partition.instances()) {
            if (instance.phase() == InstancePhase.DELAYED) {
                scene.reached(ShopSituation.ASLEEP);
            }
            if (instance.phase() != InstancePhase.RUNNING) {
                continue;
            }
            for (StageSpec stage : instance.graph().spec().stages()) {
                if (stage.await() == null && instance.isAt(stage.name(), false)) {
                    workers.computeIfAbsent(
                                    partition.index + stage.name() + "/" + dice.between(1, crew),
                                    _ ->
                                            new ShopWorker(
                                                    shop, handlers, clerk, partition, stage.name()))
                            .attend();
                }
            }
        }
    }

    private void tidy() {
        for (ShopPartition partition : shop.partitions) {
            if (scene.scheduler.now() >= shop.resumeMs) {
                clerk.setPaused(partition, false);
            }
            for (InstanceView instance : partition.instances()) {
                clerk.tidy(partition, instance);
                if (!scene.isFaulty()) {
                    awaited(instance)
                            .forEach(type -> shoppers.remind(partition.order(instance), type));
                }
            }
        }
    }

    private List<String> awaited(InstanceView instance) {
        return instance.graph().spec().stages().stream()
                .filter(stage -> stage.awaitsEvent() && instance.isAt(stage.name(), false))
                .map(stage -> shop.awaitedType(stage.name()))
                .toList();
    }

    private List<InstanceView> open() {
        return shop.partitions.stream()
                .flatMap(partition ->
                        partition.instances().stream()
                                .filter(instance ->
                                        !instance.phase().isEnded()
                                                || clerk.wantsRedrive(partition, instance)))
                .toList();
    }

    @Override
    public void heal() {
        scene.heal();
        healedMs = scene.scheduler.now();
        scene.repeat(200, () -> true, this::tidy);
    }

    @Override
    public List<String> unfinished() {
        // The ledger also judges a run that is stuck, as it can name the lost event.
        return isAtRest() || scene.scheduler.now() > healedMs + PATIENCE_MS
                ? List.of()
                : List.of(RESTLESS);
    }

    private boolean isAtRest() {
        return shoppers.isIdle()
                && shop.partitions.stream().allMatch(ShopPartition::hasCaughtUp)
                && open().isEmpty()
                && !trials.awaitsExpiry()
                && workers.values().stream().allMatch(ShopWorker::isIdle);
    }

    @Override
    public void finish() {
        Map<String, Ledger.Standing> standings = new TreeMap<>();
        for (ShopPartition partition : shop.partitions) {
            for (InstanceView instance : partition.instances()) {
                clerk.readTimeline(partition, instance);
                known.add(partition.order(instance));
                if (!instance.phase().isEnded()) {
                    String order = partition.order(instance);
                    standings.put(
                            order,
                            instance.phase() == InstancePhase.PARKED
                                    ? Ledger.Standing.PARKED
                                    : Ledger.Standing.OPEN);
                    stuck(order, instance);
                }
            }
        }
        trials.finish();
        List<Breach> breaches = new ArrayList<>(shop.ledger.checkStarts(known::contains));
        breaches.addAll(
                shop.ledger.check(order -> standings.getOrDefault(order, Ledger.Standing.ENDED)));
        breaches.stream()
                .filter(this::wasPromised)
                .forEach(breach -> scene.cluster.audit().problem("ledger " + breach));
        shop.ledger.checkSurvival(known::contains).stream()
                .filter(breach -> breach.promise() == Promise.W6)
                .forEach(breach -> scene.cluster.audit().problem("ledger " + breach));
        if (isAtRest()) {
            shop.partitions.forEach(ShopPartition::finish);
        } else if (standings.isEmpty()) {
            scene.broken(
                    Rule.G5_ALL_END,
                    trials.awaitsExpiry() ? "ended orders outlast the retention" : RESTLESS);
        }
        Ledger.Totals totals = shop.ledger.totals();
        reached(ShopSituation.SHIPPED, totals.shipments());
        reached(ShopSituation.REFUNDED, totals.refunds());
        reached(ShopSituation.CALL_REPEATED, totals.repeats());
    }

    private void stuck(String order, InstanceView instance) {
        awaited(instance).forEach(type -> shop.ledger.missed(order, type));
        if (!instance.isCancelling()) {
            shop.ledger.missed(order, ShopGraph.WITHDRAWAL);
        }
        scene.broken(
                Rule.G5_ALL_END,
                order
                        + " stays "
                        + instance.phase()
                        + ": "
                        + instance.stages().stream()
                                .map(stage -> stage.name() + " " + stage.state())
                                .toList());
    }

    /**
     * An order from before the raise of the level or an accepted loss must end, and keep its keys.
     */
    private boolean wasPromised(Breach breach) {
        return (!shop.oldOrders.contains(breach.order()) && !shop.stricken.contains(breach.order()))
                || breach.promise() == Promise.W1
                || breach.promise() == Promise.W2;
    }

    private void reached(ShopSituation situation, int times) {
        if (times > 0) {
            scene.reached(situation);
        }
    }
}
