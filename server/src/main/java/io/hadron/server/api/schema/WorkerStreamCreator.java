package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.cluster.planner.OwnedObjects;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates a stream that the workers share, or the dead-letter stream of a restored group, when a
 * client first asks for its leaders. Blocks.
 */
record WorkerStreamCreator(
        Supplier<MetadataView> metadata,
        FreshMetadata fresh,
        ControllerCommands commands,
        ServingWaiter serving) {

    void create(List<String> streams) throws RequestFailure, InterruptedException {
        for (String stream : streams) {
            int slash = stream.indexOf('/');
            String name = stream.substring(slash + 1);
            String namespace = stream.substring(0, Math.max(0, slash));
            if (!Owned.isOwned(name) || Names.namespaceProblem(namespace) != null) {
                continue;
            }
            String keeper = OwnLetters.owner(name);
            if (Owned.SHARED.contains(name)) {
                create(OwnedObjects.shared(new NamespaceName(namespace), name));
            } else if (keeper != null && awaitsRestore(QualifiedName.of(namespace, keeper))) {
                createLetters(QualifiedName.of(namespace, keeper));
            }
        }
    }

    private boolean awaitsRestore(QualifiedName name) throws RequestFailure, InterruptedException {
        if (metadata.get().stream(OwnLetters.of(name)) != null) {
            return false;
        }
        GroupInfo group = fresh.fresh().group(name);
        return group != null
                && group.spec().mirror()
                && group.meta().labels().values().containsKey(MirrorSpec.Restored.LABEL);
    }

    /** Creates the stream for the letters of a group, unless it exists. */
    void createLetters(QualifiedName name) throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        SystemStreamCreator.requireLevel(
                view, "a group's own dead letters", FeatureLevel.SAFE_DEFAULTS);
        GroupInfo group = view.group(name);
        if (group != null && LetterStreams.of(view, group) == null) {
            send(view, LetterStreams.creation(view, group), OwnLetters.of(name));
        }
    }

    private void create(QualifiedName name) throws RequestFailure, InterruptedException {
        if (metadata.get().stream(name) != null) {
            return;
        }
        MetadataView view = fresh.fresh();
        SystemStreamCreator.requireLevel(view, "workers", FeatureLevel.WORKERS);
        if (name.name().value().equals(Owned.LOCKS)) {
            SystemStreamCreator.requireLevel(view, "locks", FeatureLevel.LOCKS);
        }
        if (view.namespace(name.namespace()) == null || view.stream(name) != null) {
            return;
        }
        send(view, OwnedObjects.sharedCreation(view, name), name);
    }

    private void send(MetadataView view, ChangeSet creation, QualifiedName name)
            throws RequestFailure, InterruptedException {
        // Callers repeat the attempt, and a refused command would fill the controller's log.
        List<Problem> problems = Planner.plan(view, creation).problems();
        if (problems.isEmpty()
                && commands.send(
                                MetadataCommand.ApplyChangeSet.of(
                                        creation, System.currentTimeMillis()))
                        instanceof MetadataOutcome.Rejected rejected) {
            problems = rejected.problems();
        }
        if (!problems.isEmpty()) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE,
                    problems.getFirst().message() + "; " + problems.getFirst().advice());
        }
        serving.await(List.of(ObjectRef.stream(name)), fresh.fresh().version());
    }
}
