package io.hadron.client.internal.cluster;

import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Creates threads for handlers: virtual threads on Java 21 or newer, else daemon threads. */
public final class Workers {
    private static final int MAX_VIRTUAL = 1_024;
    private static final int MAX_PLATFORM = 32;
    private static final @Nullable ThreadFactory VIRTUAL = virtual();

    private Workers() {}

    /** Returns the default number of parallel handlers. */
    public static int defaultParallelism(int maxInFlight) {
        return Math.min(maxInFlight, VIRTUAL == null ? MAX_PLATFORM : MAX_VIRTUAL);
    }

    public static ThreadFactory threads(String name) {
        AtomicInteger next = new AtomicInteger();
        return action -> {
            Thread thread = VIRTUAL == null ? new Thread(action) : VIRTUAL.newThread(action);
            thread.setName(name + "-" + next.incrementAndGet());
            if (VIRTUAL == null) {
                thread.setDaemon(true);
            }
            return thread;
        };
    }

    /** Finds the factory by reflection, since this code must compile for Java 17. */
    private static @Nullable ThreadFactory virtual() {
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            return (ThreadFactory)
                    Class.forName("java.lang.Thread$Builder").getMethod("factory").invoke(builder);
        } catch (NoSuchMethodException
                | ClassNotFoundException
                | IllegalAccessException
                | InvocationTargetException
                | UnsupportedOperationException e) {
            return null;
        }
    }
}
