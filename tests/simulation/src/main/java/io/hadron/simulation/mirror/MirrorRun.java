package io.hadron.simulation.mirror;

import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.client.KafkaChecker;
import io.hadron.simulation.client.Orders;
import io.hadron.simulation.client.SimKafkaProducer;
import io.hadron.simulation.client.SimOrderClient;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.controller.KafkaSetup;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run with a mirror or backups: the clients of the source, its retention, and the parts that copy
 * it.
 */
public final class MirrorRun implements RunPart {

    private final Scene scene;
    private final Surroundings around;

    private final Orders orders = new Orders();
    private final KafkaChecker kafka = new KafkaChecker();
    private final SimOrderClient client;
    private final @Nullable LinkRun link;
    private final @Nullable BackupRun backups;

    public MirrorRun(Scene scene, Surroundings around, int faultyMs) {
        this.scene = scene;
        this.around = around;

        long source = scene.partition(MirrorObjects.SOURCE);
        MirrorPlan plan = scene.plan;
        Long ledger = plan.hasLedger() ? scene.partition(MirrorObjects.LEDGER) : null;
        Long controller =
                plan.has(Feature.TRANSACTIONS) ? scene.partition(TransactionStream.NAME) : null;
        this.client =
                new SimOrderClient(
                        around.forClient(),
                        orders,
                        new SimOrderClient.Targets(source, ledger, controller));
        this.link = plan.has(Feature.LINK) ? new LinkRun(scene, around, orders, faultyMs) : null;
        this.backups =
                plan.has(Feature.BACKUPS) ? new BackupRun(scene, around, client::write) : null;
        scene.repeat(
                scene.dice.pick(List.of(200, 400, 600)) * (ledger == null ? 1 : 2),
                scene::isFaulty,
                client::write);
        if (plan.has(Feature.GROUP)) {
            client.handle(scene.group(MirrorObjects.HANDLERS));
        }
        if (plan.has(Feature.KAFKA)) {
            List<Long> partitions = ledger == null ? List.of(source) : List.of(source, ledger);
            scene.repeat(3_000, scene::isFaulty, () -> startKafka(partitions));
        }
        if (plan.has(Feature.PIPELINE)) {
            scene.worker(around.forClient(), MirrorObjects.SOURCE, MirrorObjects.PIPELINE, 0.1);
        }
        if (scene.dice.chance(0.6)) {
            long victim =
                    link != null && scene.dice.chance(0.6)
                            ? scene.partition(MirrorObjects.MIRROR)
                            : source;
            scene.scheduler.after(
                    scene.dice.between(0, faultyMs / 2), () -> scene.isolateLeader(victim));
        }
        if (plan.has(Feature.TRIMS)) {
            scene.trimNowAndThen(source);
        }
    }

    /**
     * Each producer lives briefly, and leaves its last transaction to its successor or its timeout.
     */
    private void startKafka(List<Long> partitions) {
        var targets = new KafkaSetup(scene.partition(TransactionStream.NAME), partitions);
        var producer = new SimKafkaProducer(around.forClient(), targets, kafka, "sink");
        scene.scheduler.after(scene.dice.between(300, 1_200), producer::kill);
    }

    @Override
    public void heal() {
        scene.heal();
        client.behave();
    }

    @Override
    public List<String> unfinished() {
        List<String> left = new ArrayList<>();
        if (scene.hasIntents()) {
            left.add("a transaction is open");
        }
        if (link != null) {
            left.addAll(link.unfinished());
        }
        if (backups != null) {
            left.addAll(backups.unfinished());
        }
        if (!left.isEmpty()) {
            left.add("the run has " + scene.plan.features());
        }
        return left;
    }

    /** Checks the rules that need the outcomes of all transactions, and reports to the audit. */
    @Override
    public void finish() {
        for (Orders.Receipt receipt : orders.receipts()) {
            Fetched record = scene.log(receipt.partition()).visible().get(receipt.offset());
            if (record == null || !SimUpdate.of(record).equals(receipt.update())) {
                scene.broken(Rule.P1_NO_LOSS, receipt + " names " + record);
            }
        }
        if (link != null) {
            link.finish();
        }
        if (backups != null) {
            backups.points().forEach(point -> new PointChecker(scene, point).check(orders, kafka));
            backups.finish();
        }
    }
}
