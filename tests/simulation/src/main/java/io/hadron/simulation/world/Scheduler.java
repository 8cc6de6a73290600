package io.hadron.simulation.world;

import java.util.PriorityQueue;

/**
 * Simulated time, in milliseconds. Events with the same time run in the order in which they were
 * scheduled.
 */
public final class Scheduler {

    private record Event(long time, long number, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long number;

    public long now() {
        return now;
    }

    public void after(long delayMs, Runnable action) {
        events.add(new Event(now + delayMs, number++, action));
    }

    /**
     * Runs the next event if it is due by {@code until}. Otherwise sets the time to {@code until}
     * and returns false.
     */
    public boolean runNext(long until) {
        Event next = events.peek();
        if (next == null || next.time > until) {
            now = until;
            return false;
        }
        events.remove();
        now = next.time;
        next.action.run();
        return true;
    }
}
