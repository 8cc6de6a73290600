package io.hadron.simulation.mirror;

import io.hadron.core.backup.Survey;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.world.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The part of a run that takes a chain of points, and restores one of them. */
final class BackupRun {
    private final Scene scene;
    private final Surroundings around;
    private final Runnable write;
    private final List<ObjectId> streams = new ArrayList<>();
    private final SortedMap<Long, SavedLog> logs = new TreeMap<>();
    private final List<Point> points = new ArrayList<>();
    private @Nullable SimRestore restore;
    private boolean done;

    /**
     * @param write makes a client write, so that each cut meets work under way
     */
    BackupRun(Scene scene, Surroundings around, Runnable write) {
        this.scene = scene;
        this.around = around;
        this.write = write;
        add(MirrorObjects.SOURCE);
        if (scene.plan.hasLedger()) {
            add(MirrorObjects.LEDGER);
        }
        scene.scheduler.after(scene.dice.between(1, 1_000), this::begin);
    }

    private void add(QualifiedName stream) {
        long partition = scene.partition(stream);
        streams.add(scene.stream(stream).id());
        logs.put(partition, new SavedLog(scene, partition));
    }

    private void begin() {
        if (scene.cluster.port().isAway()
                || Survey.groups(scene.controller().state(), streams).stream()
                        .anyMatch(group -> group.establishedTerm() != group.term())) {
            ended(null);
            return;
        }
        write.run();
        scene.scheduler.after(scene.dice.between(0, 100), write);
        new SimCut(
                        scene,
                        logs,
                        () -> Survey.of(scene.controller().state(), streams),
                        points.size() + 1,
                        this::ended)
                .perform();
    }

    private void ended(@Nullable Point point) {
        if (point != null) {
            points.add(point);
            if (scene.isFaulty()) {
                scene.reached(Situation.POINT_UNDER_FAULTS);
            }
            if (point.number() > 1) {
                scene.reached(Situation.INCREMENT);
            }
            done = !scene.isFaulty();
            if (scene.plan.has(Feature.RESTORE)
                    && restore == null
                    && (done || scene.dice.chance(0.5))) {
                restore = new SimRestore(scene, around, done ? scene.dice.pick(points) : point);
            }
        }
        if (!done) {
            scene.scheduler.after(scene.dice.between(20, point == null ? 300 : 800), this::begin);
        }
    }

    List<Point> points() {
        return points;
    }

    List<String> unfinished() {
        if (!done) {
            return List.of("no point was made after the faults");
        }
        return restore == null ? List.of() : restore.unfinished();
    }

    void finish() {
        if (restore != null) {
            restore.finish();
        }
    }
}
