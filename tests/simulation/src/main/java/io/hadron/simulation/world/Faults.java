package io.hadron.simulation.world;

import java.util.EnumSet;
import java.util.Set;

/** Decides at random when faults occur, until they are healed. */
public final class Faults {

    private final Dice dice;
    private final Mixture mixture;
    private final Set<CrashPoint> crashed = EnumSet.noneOf(CrashPoint.class);
    private int deaths;
    private boolean healed;

    public Faults(Dice dice, Mixture mixture) {
        this.dice = dice;
        this.mixture = mixture;
    }

    public Mixture mixture() {
        return mixture;
    }

    /** Ends all faults. */
    public void heal() {
        healed = true;
    }

    /**
     * Marks a crash point, at which the process may die.
     *
     * @throws Crash if the process dies here
     */
    public void pass(CrashPoint point) {
        if (healed || deaths >= mixture.deaths().atPoints()) {
            return;
        }
        Double chance = mixture.deaths().armed().get(point);
        if (chance != null && dice.chance(chance)) {
            deaths++;
            crashed.add(point);
            throw new Crash(crashKind(), point.name());
        }
    }

    /** True if a process dies right after a large push, before it has logged the delivery. */
    public boolean diesAfterPush() {
        return !healed && dice.chance(0.15);
    }

    public Crash.Kind crashKind() {
        return dice.chance(mixture.deaths().powerShare()) ? Crash.Kind.POWER : Crash.Kind.PROCESS;
    }

    public boolean losesMessage() {
        return !healed && dice.chance(mixture.wire().loss());
    }

    public boolean repeatsMessage() {
        return !healed && dice.chance(mixture.wire().duplicates());
    }

    public boolean failsSync() {
        return !healed
                && mixture.disks().failedSyncs() > 0
                && dice.chance(mixture.disks().failedSyncs());
    }

    /** Whether a write fails, because of a full or broken disk. */
    public boolean failsWrite() {
        return failsSync();
    }

    /** Whether the disk is full now. */
    public boolean isDiskFull() {
        return !healed && dice.chance(mixture.disks().full());
    }

    /** Duration of the next sync. */
    public int syncMs() {
        return !healed && dice.chance(mixture.disks().slow())
                ? dice.between(50, 1_500)
                : dice.between(1, 8);
    }

    /** Delay of the next message. */
    public int delayMs() {
        return dice.between(0, healed ? 2 : mixture.wire().delayMs());
    }

    /** Delay until a node receives a decision of the controller. */
    public int designationDelayMs() {
        return healed ? 0 : dice.between(0, mixture.control().delayMs());
    }

    public boolean isHealed() {
        return healed;
    }

    /** The crash points at which a process died. */
    public Set<CrashPoint> crashed() {
        return crashed;
    }
}
