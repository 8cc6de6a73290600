package io.hadron.simulation.mirror;

import io.hadron.core.model.ControlGroupKind;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.world.Situation;
import org.jspecify.annotations.Nullable;

/**
 * The following group. Checks rule M3 at each of its commits, and reads it to the end after a
 * promotion.
 */
final class Followers {
    private final Scene scene;
    private final MirrorChecker mirror;
    private final long partition;
    private final CommittedGroup original;
    private final CommittedGroup following;
    private @Nullable Audience heirs;

    Followers(Scene scene, MirrorChecker mirror) {
        this.scene = scene;
        this.mirror = mirror;
        this.partition = scene.partition(MirrorObjects.MIRROR);
        this.original = new CommittedGroup(scene, MirrorObjects.SOURCE, MirrorObjects.HANDLERS);
        this.following = new CommittedGroup(scene, MirrorObjects.MIRROR, MirrorObjects.FOLLOWERS);
        scene.cluster
                .audit()
                .watch(
                        scene.controlGroup(ControlGroupKind.SCC, MirrorObjects.MIRROR),
                        _ -> check());
    }

    private void check() {
        if (heirs != null) {
            return;
        }
        boolean hole = false;
        for (Fetched record : mirror.records().values()) {
            if (!following.hasFinished(record.offset())) {
                hole = true;
            } else if (!original.hasFinished(record.offset())
                    && !scene.mayBeGone(partition, record)) {
                scene.broken(
                        Rule.M3_PROGRESS_FOLLOWS,
                        "only the following group has finished " + record);
            } else if (hole) {
                scene.reached(Situation.FOLLOWED_WITH_HOLES);
            }
        }
    }

    boolean hasCaughtUp() {
        return mirror.records().keySet().stream()
                .filter(original::hasFinished)
                .allMatch(following::hasFinished);
    }

    void takeOver(Surroundings around) {
        heirs = new Audience(scene, around, MirrorObjects.MIRROR, MirrorObjects.FOLLOWERS);
    }

    boolean isDone() {
        return heirs == null || heirs.isDone();
    }

    void finish() {
        if (heirs != null) {
            heirs.check(
                    Rule.M3_PROGRESS_FOLLOWS,
                    offset -> offset < mirror.copied().end() && original.hasFinished(offset));
        }
    }
}
