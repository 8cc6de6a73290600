package io.hadron.cli.session;

import java.util.concurrent.TimeUnit;

/** Tells the user the state of a command that polls: after two seconds, then every 15 seconds. */
public final class Reminder {
    private final Session session;
    private long dueNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);

    public Reminder(Session session) {
        this.session = session;
    }

    public void waiting(String state) {
        if (System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
            session.say(state + " ...");
        }
    }

    /** For commands with a progress bar, which only a terminal shows. */
    public void waitingWithoutBar(String state) {
        if (!session.env().terminals().err()) {
            waiting(state);
        }
    }
}
