package io.hadron.control.node;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.DormancyCommand.Wake;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.leadership.RequestQueue;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Sends a node's marks and wakes to the cluster controller. One command of each kind is under way
 * at a time. Thread-safe.
 */
final class DormancyRequests {
    private static final long RETRY_MS = 50;

    /** Leaves the controller room for other commands while many partitions become dormant. */
    private static final long MARK_PAUSE_MS = 100;

    private final NodeGroups.Controller controller;

    /** Vacant partitions come first: a request may be waiting for them. */
    private final SequencedSet<ControlGroupId> wakes = new LinkedHashSet<>();

    private final Deque<MarkDormant> marks = new ArrayDeque<>();
    private boolean waking;
    private boolean marking;

    DormancyRequests(NodeGroups.Controller controller) {
        this.controller = controller;
    }

    /** Wakes a control group if it is dormant. Repeats the command until it is applied. */
    void wake(long id) {
        MetadataView view = controller.metadata().get();
        ControlGroup group = id < 1 ? null : view.controlGroup(new ControlGroupId(id));
        if (group != null && group.isDormant()) {
            add(group.id(), Dormancy.isVacant(view, group));
        }
    }

    private synchronized void add(ControlGroupId id, boolean vacant) {
        if (vacant) {
            wakes.addFirst(id);
        } else {
            wakes.add(id);
        }
        if (!waking) {
            waking = true;
            controller.timer().schedule(1, this::sendWakes);
        }
    }

    private synchronized List<ControlGroupId> nextWakes() {
        MetadataView view = controller.metadata().get();
        List<ControlGroupId> batch = new ArrayList<>();
        while (batch.size() < MetadataCommand.STEP && !wakes.isEmpty()) {
            ControlGroup group = view.controlGroup(wakes.removeFirst());
            if (group != null && group.isDormant()) {
                batch.add(group.id());
            }
        }
        waking = !batch.isEmpty();
        return batch;
    }

    private void sendWakes() {
        List<ControlGroupId> batch = nextWakes();
        if (!batch.isEmpty()) {
            var _ =
                    controller
                            .sender()
                            .submit(new Wake(batch))
                            .thenAccept(result -> answered(batch, result));
        }
    }

    private void answered(List<ControlGroupId> batch, SubmitResult result) {
        boolean done = result instanceof SubmitResult.Done;
        if (!done) {
            batch.forEach(id -> wake(id.value()));
        }
        controller.timer().schedule(done ? RequestQueue.GATHER_MS : RETRY_MS, this::sendWakes);
    }

    /** Sends the command once: the next sweep finds the partitions again. */
    synchronized void mark(MarkDormant command) {
        marks.add(command);
        if (!marking) {
            marking = true;
            controller.timer().schedule(1, this::sendMarks);
        }
    }

    synchronized boolean isMarking() {
        return marking;
    }

    private synchronized @Nullable MarkDormant nextMarks() {
        marking = !marks.isEmpty();
        return marks.poll();
    }

    private void sendMarks() {
        MarkDormant command = nextMarks();
        if (command != null) {
            var _ =
                    controller
                            .sender()
                            .submit(command)
                            .thenRun(() ->
                                    controller.timer().schedule(MARK_PAUSE_MS, this::sendMarks));
        }
    }
}
