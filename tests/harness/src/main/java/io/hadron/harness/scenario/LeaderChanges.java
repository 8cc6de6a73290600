package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.STREAM;

import io.hadron.client.HadronException;
import io.hadron.client.admin.StreamMetadata.PartitionMetadata;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.workload.Recorder;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the leader changes of the workload's partitions. If a redelivery delay starts at one
 * leader and ends at another, the difference of their clocks changes its length. With wrong clocks,
 * such delays are not checked, but all others are.
 */
final class LeaderChanges implements AutoCloseable {
    private static final long PAUSE_MS = 100;

    /** The cluster may report a leader change a little later than it happens. */
    private static final long LATE_MICROS = 2_000_000;

    private record Change(String partition, long from, long to) {}

    private final ClusterView view;
    private final Map<String, Long> terms = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final Thread watcher;
    private long asked = Recorder.now();
    private volatile boolean going = true;
    private long judged;

    LeaderChanges(ClusterView view) {
        this.view = view;
        watcher = Thread.ofPlatform().name("leader-changes").daemon(true).start(this::watch);
    }

    private void watch() {
        while (going) {
            try {
                Thread.sleep(PAUSE_MS);
                long now = Recorder.now();
                List<PartitionMetadata> partitions = view.partitions(STREAM);
                partitions.forEach(this::look);
                asked = now;
            } catch (HadronException e) {
                // No node can answer now. A change seen later may have happened in this period.
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void look(PartitionMetadata partition) {
        String name = STREAM + "/" + partition.index();
        Long known = terms.put(name, partition.term());
        if (known != null && known != partition.term()) {
            changes.add(new Change(name, asked - LATE_MICROS, Recorder.now()));
        }
    }

    /** Returns the history, in which delays with a leader change have an unknown result. */
    History withoutCutDelays(History history) {
        close();
        var rest = new History();
        for (Observation seen : history.observations()) {
            if (seen instanceof Settled nack
                    && nack.kind() == SettleKind.NACK
                    && nack.outcome() == Outcome.OK) {
                boolean cut = changes.stream().anyMatch(change -> isDuring(nack, change));
                judged += cut ? 0 : 1;
                rest.add(cut ? unknown(nack) : nack);
            } else {
                rest.add(seen);
            }
        }
        return rest;
    }

    private static boolean isDuring(Settled nack, Change change) {
        long start = nack.span().start();
        return nack.message().partition().equals(change.partition())
                && start <= change.to()
                && start + nack.delayMs() >= change.from();
    }

    private static Settled unknown(Settled nack) {
        return new Settled(
                nack.message(),
                nack.token(),
                nack.kind(),
                nack.delayMs(),
                nack.span(),
                Outcome.INFO);
    }

    /** Returns the number of delays that were checked. */
    long judged() {
        return judged;
    }

    @Override
    public void close() {
        going = false;
        watcher.interrupt();
        try {
            watcher.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
