package io.hadron.simulation.broker;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;

/** A channel whose socket always has room. */
public abstract class SimFeed<A, P> implements Feed<A, P> {
    private static final Caller CALLER = new Caller(1, "simulated", "simulated");

    @Override
    public Caller caller() {
        return CALLER;
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void onWritable(Runnable action) {
        action.run();
    }
}
