package io.hadron.client.internal.pull;

import io.hadron.client.internal.cluster.Lane;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Spreads the number of missing items over the channels of a puller. Runs on the event loop. */
final class Demand {
    /** Answers to one demand arrive within about this time. Asking again sooner gives a surplus. */
    private static final long AGAIN_MS = 2;

    private static final long HEAD_START_MS = 50;

    private final Lane lane;
    private final List<PullChannel> channels = new ArrayList<>();

    /**
     * Channels whose items went back, oldest first. Each is asked alone in its turn. Otherwise the
     * nearest leader would win every pull of a slow worker.
     */
    private final Set<PullChannel> passedOver = new LinkedHashSet<>();

    private int missing;
    private @Nullable Future<?> timer;

    Demand(Lane lane) {
        this.lane = lane;
    }

    void add(PullChannel channel) {
        channels.removeIf(old -> !old.isOpen());
        passedOver.removeIf(old -> !old.isOpen());
        channels.add(channel);
        set(missing);
    }

    int channels() {
        return channels.size();
    }

    boolean reachesAny() {
        return channels.stream().anyMatch(PullChannel::isOpen);
    }

    /** Returns whether a node may still send items. */
    boolean isOpen() {
        return channels.stream().anyMatch(channel -> channel.demanding);
    }

    void passOver(PullChannel channel) {
        passedOver.add(channel);
    }

    void set(int items) {
        int before = missing;
        missing = items;
        if (items == 0) {
            withdraw();
        } else if (before > 0) {
            spreadIn(AGAIN_MS);
        } else if (passedOver.isEmpty() || channels.size() == 1) {
            spread();
        } else {
            PullChannel next = passedOver.iterator().next();
            passedOver.remove(next);
            ask(next, items);
            spreadIn(HEAD_START_MS);
        }
    }

    /**
     * Repeats the demand: a node may have spent it on a task that was cancelled before its push.
     */
    void repeat() {
        channels.forEach(channel -> channel.asked = false);
        set(missing);
    }

    private void spreadIn(long delayMs) {
        if (timer == null) {
            timer = lane.loop().schedule(this::spread, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    private void spread() {
        timer = null;
        // Only the first partitions answer if their items fill the socket.
        Collections.shuffle(channels);
        List<PullChannel> free =
                channels.stream().filter(each -> !each.asked && each.isOpen()).toList();
        free.forEach(channel -> ask(channel, 1 + (missing - 1) / free.size()));
    }

    private void withdraw() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
        for (PullChannel channel : channels) {
            if (channel.demanding) {
                ask(channel, 0);
            }
        }
    }

    private static void ask(PullChannel channel, int items) {
        channel.asked = items > 0;
        channel.demanding = items > 0;
        if (channel.isOpen() && !channel.isRetired()) {
            channel.demand(items);
        }
    }
}
