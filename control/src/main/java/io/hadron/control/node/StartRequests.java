package io.hadron.control.node;

import io.hadron.control.stream.PartitionStart;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Sends the new starts of a node's partitions to the cluster controller. One command is under way
 * at a time, and the next one takes all starts that have gathered meanwhile. Thread-safe.
 */
final class StartRequests implements PartitionStart.Sender {
    /** Bounds the commands of a node whose clients delete without a pause. */
    private static final long PAUSE_MS = 10;

    private record Request(RaiseStarts.Start start, Consumer<Boolean> then) {}

    private final CommandSender sender;
    private final DelayedActions timer;
    private final SequencedMap<ControlGroupId, Request> waiting = new LinkedHashMap<>();
    private boolean sending;

    StartRequests(CommandSender sender, DelayedActions timer) {
        this.sender = sender;
        this.timer = timer;
    }

    @Override
    public synchronized void send(RaiseStarts.Start start, Consumer<Boolean> then) {
        waiting.put(start.group(), new Request(start, then));
        if (!sending) {
            sending = true;
            timer.schedule(1, this::submit);
        }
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
            var command = new RaiseStarts(batch.stream().map(Request::start).toList());
            var _ = sender.submit(command).thenAccept(result -> answered(batch, result));
        }
    }

    private void answered(List<Request> batch, SubmitResult result) {
        timer.schedule(PAUSE_MS, this::submit);
        Set<ControlGroupId> accepted = new TreeSet<>();
        if (result instanceof SubmitResult.Done(MetadataOutcome.EstablishedReported outcome)) {
            accepted.addAll(outcome.accepted());
        }
        batch.forEach(request -> request.then().accept(accepted.contains(request.start().group())));
    }
}
