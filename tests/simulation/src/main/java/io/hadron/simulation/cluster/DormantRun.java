package io.hadron.simulation.cluster;

import io.hadron.core.model.ControlGroup;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.Links;
import java.util.Objects;

/**
 * Sends the clients away now and then, and kills leaders whose writes have overtaken a mark. After
 * the faults the clients stay away until the check at rest.
 */
public final class DormantRun {
    public static final int LAST_LULL_MS = 8_000;

    /** Longer than any restart, pause and lost command that the faults may have left. */
    private static final int AFTERMATH_MS = 5_000;

    private static final int TICK_MS = 5;

    private final RunScene scene;
    private final Faults faults;
    private final DormantChecker checker;
    private boolean lull;
    private boolean lastLull;
    private boolean checked;

    public DormantRun(RunScene scene, Faults faults) {
        this.scene = scene;
        this.faults = faults;
        this.checker = new DormantChecker(scene);
        scene.scheduler.after(scene.dice.between(300, 1_000), this::turn);
        tick();
    }

    public boolean clientsRest() {
        return !checked && (lull || lastLull || faults.isHealed());
    }

    private void turn() {
        if (faults.isHealed()) {
            return;
        }
        lull = !lull;
        scene.scheduler.after(
                lull ? scene.dice.between(200, 2_500) : scene.dice.between(50, 800), this::turn);
        ControlGroup stream = stream();
        if (!lull && stream.isDormant() && scene.dice.chance(0.3)) {
            // The leader takes writes, and cannot tell the controller.
            scene.cluster.links().cut(stream.leader(), Links.CONTROLLER);
            scene.scheduler.after(
                    400, () -> scene.cluster.links().mend(stream.leader(), Links.CONTROLLER));
        }
    }

    private ControlGroup stream() {
        return Objects.requireNonNull(
                scene.controller().inTerm(scene.controller().ids().stream(), Long.MAX_VALUE));
    }

    private void tick() {
        scene.scheduler.after(faults.isHealed() ? 10 * TICK_MS : TICK_MS, this::tick);
        checker.observe();
        ControlGroup stream = stream();
        if (checked) {
            scene.useAll();
        } else if (!faults.isHealed()
                && !lastLull
                && checker.isOvertaken(stream)
                && scene.dice.chance(0.3)) {
            scene.cluster.kill(stream.leader(), Crash.Kind.PROCESS);
            scene.reached(DormantSituation.WRITE_OVERTOOK_MARK);
            lastLull = scene.dice.chance(0.3);
        }
    }

    /** Notes the end of the faults. */
    public void beginLastLull() {
        scene.scheduler.after(AFTERMATH_MS, this::watchWakes);
    }

    private void watchWakes() {
        scene.scheduler.after(1, this::watchWakes);
        checker.checkWakes();
    }

    /** Checks the dormant partitions, and lets the clients return for good. */
    public void endLastLull() {
        checker.checkAtRest();
        checked = true;
    }
}
