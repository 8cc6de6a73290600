package io.hadron.server.cluster;

import io.hadron.core.cluster.HealCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.healing.HealProgress;
import io.hadron.core.cluster.healing.Healer;
import io.hadron.core.cluster.placement.Usage;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** This node's {@link Healer}, with its clocks. Any thread. */
final class HealWatch {
    private final InstantSource time;
    private Healer healer = new Healer(null);

    HealWatch(InstantSource time) {
        this.time = time;
    }

    synchronized void configure(@Nullable Duration delay) {
        healer = new Healer(delay);
    }

    synchronized void observe(MetadataView view, Predicate<NodeId> mayBeBack) {
        healer.observe(view, mayBeBack, now());
    }

    synchronized List<HealCommand> decide(MetadataView view) {
        return healer.decide(view, now());
    }

    synchronized Duration delay(MetadataView view) {
        return healer.delay(view);
    }

    synchronized @Nullable HealProgress progress(MetadataView view, NodeInfo node, Usage usage) {
        return healer.progress(view, node, usage, now());
    }

    private Healer.Now now() {
        return new Healer.Now(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), time.millis());
    }
}
