package io.hadron.simulation.mirror;

import io.hadron.history.Observation;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.client.KafkaChecker;
import io.hadron.simulation.client.Orders;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.world.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/** Checks rule B1 for one point, as data. */
final class PointChecker {
    private final Scene scene;
    private final Point point;
    private final long source;

    /**
     * The ids of the updates inside the cut, also of those that retention or key compaction has
     * removed.
     */
    private final Set<Long> updates = new HashSet<>();

    private final Set<String> outputs = new HashSet<>();

    PointChecker(Scene scene, Point point) {
        this.scene = scene;
        this.point = point;
        this.source = scene.partition(MirrorObjects.SOURCE);
    }

    void check(Orders orders, KafkaChecker kafka) {
        point.parts().forEach(this::checkRecords);
        for (Orders.Transaction transaction : orders.transactions()) {
            if (checkWhole(transaction.updates()) && transaction.acked() >= 0) {
                scene.reached(Situation.ACK_OF_TRANSACTION_IN_POINT);
                if (!point.hasFinished(transaction.acked())) {
                    broken("lacks the ack of " + transaction);
                }
            }
        }
        for (List<Long> transaction : kafka.transactions()) {
            if (checkWhole(transaction)) {
                scene.reached(Situation.KAFKA_TRANSACTION_IN_POINT);
            }
        }
        if (scene.plan.has(Feature.PIPELINE)) {
            checkResults(instancesWithOutput()::contains);
        } else {
            checkResults(offset -> orders.results(offset).stream().anyMatch(updates::contains));
        }
    }

    private void checkRecords(long partition, Point.Part part) {
        new Comparison(
                        scene,
                        Rule.B1_POINT_RESTORES,
                        point.name(),
                        partition,
                        part.records(),
                        part::covers)
                .check(part::covers);
        for (Fetched record : scene.log(partition).visible().values()) {
            if (part.covers(record.offset())) {
                if (SimUpdate.wrote(record)) {
                    updates.add(SimUpdate.of(record).id());
                } else {
                    outputs.add(record.value());
                }
            } else if (part.owed().contains(record.offset())) {
                broken("leaves out the earlier " + record);
            } else if (record.offset() < part.end().end()) {
                scene.reached(Situation.COMMIT_AFTER_CUT);
            }
        }
    }

    /** Returns whether the transaction is in the point. */
    private boolean checkWhole(List<Long> transaction) {
        List<Long> inside = transaction.stream().filter(updates::contains).toList();
        if (!inside.isEmpty() && inside.size() < transaction.size()) {
            broken("has only " + inside + " of the transaction " + transaction);
        }
        return !inside.isEmpty();
    }

    private Set<Long> instancesWithOutput() {
        Set<Long> offsets = new HashSet<>();
        for (Observation observation : scene.history.observations()) {
            if (observation instanceof Observation.StageCompleted done
                    && outputs.containsAll(done.outputs().values())) {
                offsets.add(done.task().step().offset());
            }
        }
        if (offsets.stream().anyMatch(point::hasFinished)) {
            scene.reached(Situation.ENDED_INSTANCE_IN_POINT);
        }
        return offsets;
    }

    private void checkResults(LongPredicate hasResult) {
        for (Fetched record : point.part(source).records().values()) {
            if (point.hasFinished(record.offset())
                    && !hasResult.test(record.offset())
                    && !scene.mayBeGone(source, record)) {
                broken("has finished " + record + " without a result");
            }
        }
    }

    private void broken(String text) {
        scene.broken(Rule.B1_POINT_RESTORES, point.name() + " " + text);
    }
}
