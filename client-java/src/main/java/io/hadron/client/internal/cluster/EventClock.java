package io.hadron.client.internal.cluster;

import io.hadron.client.Event;
import io.hadron.client.NodeAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The clock for the timestamps and delays of a client's events. It is the machine's clock, unless
 * the broker runs in this process: its time may be virtual, or that of its cluster. Thread-safe.
 */
public final class EventClock {
    private static final EventClock SYSTEM = new EventClock(null);

    /** Static, because the code under test makes its own clients from nothing but a URL. */
    private static final Map<Integer, EventClock> BY_LOOPBACK_PORT = new ConcurrentHashMap<>();

    private final @Nullable InstantSource virtual;

    private EventClock(@Nullable InstantSource virtual) {
        this.virtual = virtual;
    }

    /** Gives new clients of this loopback port the clock, until the returned action runs. */
    public static Runnable lend(int port, InstantSource clock) {
        EventClock lent = new EventClock(clock);
        BY_LOOPBACK_PORT.put(port, lent);
        return () -> BY_LOOPBACK_PORT.remove(port, lent);
    }

    static EventClock of(List<NodeAddress> addresses, @Nullable InstantSource ofOwnNode) {
        if (ofOwnNode != null) {
            return new EventClock(ofOwnNode);
        }
        NodeAddress first = addresses.get(0);
        return first.host().equals("127.0.0.1") || first.host().equals("localhost")
                ? BY_LOOPBACK_PORT.getOrDefault(first.port(), SYSTEM)
                : SYSTEM;
    }

    /** Returns the clock for a stream. The tasks of workers follow the machine's clock. */
    public EventClock forStream(String name) {
        return name.endsWith("~tasks") ? SYSTEM : this;
    }

    public long millis() {
        return virtual == null ? System.currentTimeMillis() : virtual.millis();
    }

    /** Returns the event's timestamp, or the present time if it has none. */
    public long timestampOf(Event event) {
        return event.timestamp() == Event.NOW ? millis() : event.timestamp();
    }

    /** Returns the event with a delay that counts from this clock's time. */
    public Event delayed(Event event) {
        Duration delay = event.delay();
        return virtual == null || delay == null
                ? event
                : event.deliverAt(virtual.instant().plus(delay));
    }

    /** Returns whether a time is still to come by the machine's clock, but over by this one. */
    public boolean hasSkipped(long timeMs) {
        return virtual != null && timeMs > System.currentTimeMillis() && timeMs < virtual.millis();
    }
}
