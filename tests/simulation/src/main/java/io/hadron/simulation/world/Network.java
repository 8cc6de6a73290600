package io.hadron.simulation.world;

/** The network between clients and nodes. Messages are delayed, reordered and lost. */
public final class Network {

    private final Scheduler scheduler;
    private final Faults faults;

    public Network(Scheduler scheduler, Faults faults) {
        this.scheduler = scheduler;
        this.faults = faults;
    }

    public void send(Runnable arrival) {
        if (!faults.losesMessage()) {
            scheduler.after(faults.delayMs(), arrival);
        }
    }

    /** Opens one direction of a new connection. */
    public Lane lane() {
        return new Lane(scheduler, faults);
    }

    /** Whether the connection breaks when the next message is sent. */
    public boolean breaksConnection(Dice dice) {
        return faults.losesMessage() && dice.chance(0.2);
    }
}
