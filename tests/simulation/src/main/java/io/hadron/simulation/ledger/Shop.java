package io.hadron.simulation.ledger;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.history.ledger.Ledger;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The shared state of the customers, the workers and the clerk of a run. */
final class Shop {
    final RunScene scene;
    final Surroundings around;
    final ShopPlan plan;
    final Ledger ledger;
    final SimRecords records = new SimRecords();
    final List<ShopPartition> partitions = new ArrayList<>();

    /** The newest revision that all partitions have. */
    ShopGraph graph;

    /** The orders that were placed before the level was raised. */
    final Set<String> oldOrders = new HashSet<>();

    boolean awaitsRaise;

    /** The end of the long pause; 0 before its beginning. */
    long resumeMs;

    /** The input of the present site. */
    QualifiedName input = WorkflowPlan.INPUT;

    /** Counts the disasters and planned promotions. */
    int era;

    /** Customers and the clerk wait for a planned promotion. */
    boolean closed;

    /** The orders that have met an accepted loss. */
    final Set<String> stricken = new HashSet<>();

    final OrdinaryDays days;

    Shop(RunScene scene, Surroundings around, ShopGraph graph, Function<Shop, OrdinaryDays> days) {
        this.scene = scene;
        this.around = around;
        this.plan = graph.plan;
        this.graph = graph;
        this.days = days.apply(this);
        Dice dice = scene.dice.split();
        double declines = dice.pick(List.of(0.0, 0.1, 0.25));
        this.ledger =
                new Ledger(work ->
                        stage(work.step().split(" ", -1)[0]).onFailure().isEmpty()
                                && dice.chance(declines));
    }

    StageSpec stage(String name) {
        return graph.spec().stages().get(graph.spec().stageIndex(name));
    }

    String awaitedType(String wait) {
        return Objects.requireNonNull(stage(wait).await()).types().getFirst();
    }

    @Nullable PipelineLink connect(ShopPartition partition) {
        return closed ? null : around.connectToPipeline(partition.at.getGroup(), (_, _) -> {});
    }
}
