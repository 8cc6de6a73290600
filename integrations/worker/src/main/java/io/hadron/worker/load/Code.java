package io.hadron.worker.load;

import io.hadron.plugin.Factory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A factory, and a hold on its version. Close it after everything that the factory has opened. */
public final class Code implements AutoCloseable {
    private final Factory factory;
    private final BooleanSupplier outdated;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    Code(Factory factory, BooleanSupplier outdated, Runnable release) {
        this.factory = factory;
        this.outdated = outdated;
        this.release = release;
    }

    public Factory factory() {
        return factory;
    }

    /** True if the name now stands for other code. This code keeps working until it is closed. */
    public boolean outdated() {
        return outdated.getAsBoolean();
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            release.run();
        }
    }
}
