package io.hadron.simulation.world;

/** One direction of a connection. Messages are delayed, but all arrive, in order. */
public final class Lane {

    private final Scheduler scheduler;
    private final Faults faults;
    private long lastArrival;

    public Lane(Scheduler scheduler, Faults faults) {
        this.scheduler = scheduler;
        this.faults = faults;
    }

    public void send(Runnable arrival) {
        lastArrival = Math.max(lastArrival, scheduler.now() + faults.delayMs());
        scheduler.after(lastArrival - scheduler.now(), arrival);
    }
}
