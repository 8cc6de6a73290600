package io.hadron.simulation.ledger;

import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.MajorityLoss;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.world.Mixture;
import java.util.List;

/**
 * A run of the shop that meets one or two disasters. The second planned promotion is the way back.
 */
public final class DisasterRun implements RunPart {
    /** A small or broken cluster has no majority to lose, and goes on without the disaster. */
    private static final int RECOVERY_TRIES = 20;

    private final RunScene scene;
    private final LedgerRun run;
    private final Results results;
    private int left;

    public DisasterRun(RunScene scene, Surroundings around, Mixture mixture, boolean defaults) {
        this.scene = scene;
        this.run = new LedgerRun(scene, around, mixture, defaults);
        this.results = new Results(run.shop);
        Disaster first = scene.dice.pick(List.of(Disaster.values()));
        boolean returns = first == Disaster.PLANNED_PROMOTION && scene.dice.chance(0.5);
        this.left = returns || scene.dice.chance(0.15) ? 2 : 1;
        strike(first, returns ? first : scene.dice.pick(List.of(Disaster.values())));
    }

    private void strike(Disaster kind, Disaster next) {
        Runnable then =
                () -> {
                    run.order();
                    // The checkers of another site could not name an instance whose event is lost.
                    left = kind == Disaster.FORCED_RECOVERY ? 0 : left - 1;
                    if (left > 0) {
                        strike(next, next);
                    }
                };
        scene.scheduler.after(
                scene.dice.between(200, 1_500),
                () -> {
                    run.order();
                    if (kind == Disaster.FORCED_RECOVERY) {
                        recover(RECOVERY_TRIES, then);
                    } else {
                        new Relocation(run.shop, run, results, kind, then).begin();
                    }
                });
    }

    private void recover(int tries, Runnable then) {
        scene.scheduler.after(
                scene.dice.between(100, 1_000),
                () -> {
                    ShopPartition victim = scene.dice.pick(run.shop.partitions);
                    MajorityLoss loss =
                            new MajorityLoss(scene, victim.at.getGroup(), victim.consumers);
                    if (loss.isPossible()) {
                        loss.strike();
                        follow(victim);
                        then.run();
                    } else if (tries > 0) {
                        recover(tries - 1, then);
                    } else {
                        then.run();
                    }
                });
    }

    /** Watches a partition anew after its loss. An instance may have outlived its event. */
    private void follow(ShopPartition lost) {
        ShopPartition next = new ShopPartition(scene, run.shop.input, lost.index, _ -> {});
        long end = scene.end(lost.at.getGroup());
        scene.cluster.audit().showAgain(lost.consumers, scene.end(lost.consumers));
        scene.cluster
                .audit()
                .showAgain(
                        lost.at.getGroup(),
                        next.instances().stream()
                                .mapToLong(instance -> instance.offset() + 1)
                                .reduce(end, Math::max));
        results.waive();
        run.survive(
                Disaster.FORCED_RECOVERY,
                List.of(),
                index -> index == lost.index ? end : Long.MAX_VALUE);
        run.shop.partitions.set(lost.index, next);
    }

    @Override
    public void heal() {
        run.heal();
    }

    @Override
    public List<String> unfinished() {
        return left > 0 ? List.of("the shop has not moved") : run.unfinished();
    }

    @Override
    public void finish() {
        run.finish();
        results.check(run.shop.partitions);
    }
}
