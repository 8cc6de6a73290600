package io.hadron.control.tier;

import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Commits the rows of all partitions of a node, in one command per interval. Thread-safe. */
public final class RowRequests {
    /** What is known of a step after one attempt. */
    public enum Fate {
        ACCEPTED,
        REFUSED,
        UNKNOWN
    }

    private record Request(AdvanceTier.Step step, Consumer<Fate> then) {}

    private final NodeTier.Host host;
    private final long intervalMs;
    private final SequencedMap<ControlGroupId, Request> waiting = new LinkedHashMap<>();
    private boolean sending;

    RowRequests(NodeTier.Host host, long intervalMs) {
        this.host = host;
        this.intervalMs = intervalMs;
    }

    /**
     * Sends a step once. It replaces an unsent step of the same partition.
     *
     * @param then runs on any thread
     */
    public synchronized void send(AdvanceTier.Step step, Consumer<Fate> then) {
        waiting.put(step.group(), new Request(step, then));
        if (!sending) {
            sending = true;
            host.timer().accept(1L, this::submit);
        }
    }

    /** Exchanges a partition's waiting step. Returns false if that step has been sent. */
    public synchronized boolean amend(AdvanceTier.Step step) {
        return waiting.computeIfPresent(step.group(), (_, old) -> new Request(step, old.then))
                != null;
    }

    private synchronized List<Request> nextBatch() {
        List<Request> batch = new ArrayList<>();
        while (batch.size() < MetadataCommand.STEP && !waiting.isEmpty()) {
            batch.add(waiting.pollFirstEntry().getValue());
        }
        sending = !batch.isEmpty();
        return batch;
    }

    private void submit() {
        List<Request> batch = nextBatch();
        if (!batch.isEmpty()) {
            var command = new AdvanceTier(batch.stream().map(Request::step).toList());
            var _ = host.sender().apply(command).thenAccept(result -> answered(batch, result));
        }
    }

    private void answered(List<Request> batch, SubmitResult result) {
        if (result instanceof SubmitResult.Done(MetadataOutcome.EstablishedReported outcome)) {
            Set<ControlGroupId> accepted = new TreeSet<>(outcome.accepted());
            // The rows that did not fit into a full command have waited already.
            host.timer()
                    .accept(accepted.size() == MetadataCommand.STEP ? 1 : intervalMs, this::submit);
            batch.forEach(each ->
                    each.then.accept(
                            accepted.contains(each.step.group()) ? Fate.ACCEPTED : Fate.REFUSED));
        } else {
            host.timer().accept(intervalMs, this::submit);
            batch.forEach(each -> each.then.accept(Fate.UNKNOWN));
        }
    }
}
