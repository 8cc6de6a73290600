package io.hadron.control.node;

import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Problem;
import io.hadron.core.model.SchemaObject.GroupInfo;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asks the cluster controller for the streams of groups' own letters. The letters repeat the
 * request while they wait. Thread-safe.
 */
final class LetterStreamRequests {
    static final String UNDER_WAY = "it is being created";

    private final NodeGroups.Controller controller;
    private final StreamClock clock;
    private final Set<ObjectId> asked = new TreeSet<>();
    private final Map<ObjectId, String> problems = new TreeMap<>();

    LetterStreamRequests(NodeGroups.Controller controller, StreamClock clock) {
        this.controller = controller;
        this.clock = clock;
    }

    /** Asks for a group's stream, unless a request is under way. Returns why it is missing. */
    synchronized String request(ObjectId group) {
        if (asked.add(group)) {
            controller.timer().schedule(1, () -> submit(group));
        }
        return problems.getOrDefault(group, UNDER_WAY);
    }

    private void submit(ObjectId id) {
        MetadataView view = controller.metadata().get();
        GroupInfo group = view.group(id);
        if (group == null || LetterStreams.of(view, group) != null) {
            answered(id, "");
            return;
        }
        MetadataCommand command =
                MetadataCommand.ApplyChangeSet.of(
                        LetterStreams.creation(view, group), clock.wallMs());
        var _ = controller.sender().submit(command).thenAccept(it -> answered(id, problem(it)));
    }

    private synchronized void answered(ObjectId group, String problem) {
        asked.remove(group);
        if (problem.isEmpty()) {
            problems.remove(group);
        } else {
            problems.put(group, problem);
        }
        MetadataView view = controller.metadata().get();
        problems.keySet().removeIf(id -> view.group(id) == null);
    }

    private static String problem(SubmitResult result) {
        return switch (result) {
            case SubmitResult.Done(MetadataOutcome.Rejected rejected) -> {
                Problem first = rejected.problems().getFirst();
                yield first.message() + "; " + first.advice();
            }
            case SubmitResult.Done _ -> "";
            case SubmitResult.Unavailable(String reason) -> reason;
            case SubmitResult.Unknown(String reason) -> reason;
        };
    }
}
