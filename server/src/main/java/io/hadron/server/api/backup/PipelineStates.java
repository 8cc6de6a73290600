package io.hadron.server.api.backup;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.consumer.StateCalls;
import io.hadron.control.session.Failures;
import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StateExportRequest;
import io.hadron.proto.wire.StateExportResponse;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstallRequest;
import io.hadron.proto.wire.StateInstallResponse;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateStep;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.Api;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports and installs the state of pipelines in the partitions that this node leads. Each entry
 * fails on its own. Blocks.
 */
public final class PipelineStates {
    private static final int MOST_ENTRIES = 10_000;

    /** The pages of one answer must fit into a frame's header. */
    private static final int MOST_READS = 6;

    private interface Start<Q, A> {
        CompletableFuture<A> of(Q entry) throws RequestFailure;
    }

    private final PartitionLookup lookup;
    private final FreshMetadata fresh;

    PipelineStates(PartitionLookup lookup, FreshMetadata fresh) {
        this.lookup = lookup;
        this.fresh = fresh;
    }

    public static PipelineStates of(Api api) {
        return BackupOperations.TABLE.handlersOf(api).pipelineStates;
    }

    StateExportResponse export(StateExportRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        List<StateQuestion> questions = request.getQuestionsList();
        admit(questions.size());
        if (questions.stream().filter(asked -> asked.getStep() == StateStep.STATE_READ).count()
                > MOST_READS) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a request reads at most " + MOST_READS + " pages of state");
        }
        List<StatePage> pages = each(questions, asked -> ask(asked, guard), PipelineStates::failed);
        // A link freezes, and has no survey that would show a deposed leader.
        MetadataView newest =
                questions.stream().anyMatch(asked -> asked.getStep() == StateStep.STATE_FREEZE)
                        ? fresh.fresh()
                        : null;
        StateExportResponse.Builder response = StateExportResponse.newBuilder();
        for (int i = 0; i < pages.size(); i++) {
            StatePage page = pages.get(i);
            // Only the leader knows the streams of earlier revisions.
            Failure refusal = guard.refusal(consuming(page.getSummary().getStreamsList().stream()));
            if (refusal == null && newest != null && !page.hasFailure()) {
                refusal = deposed(newest, questions.get(i).getGroup(), page);
            }
            response.addPages(refusal == null ? page : failed(refusal));
        }
        return response.build();
    }

    private CompletableFuture<StatePage> ask(StateQuestion question, Guard guard)
            throws RequestFailure {
        StreamController partition = lookup.partition(question.getGroup());
        QualifiedName name =
                partition
                        .place()
                        .name()
                        .sibling(AccessChanges.valid(() -> new ObjectName(question.getName())));
        Needs needs = Needs.object(Right.VIEW, ObjectRef.of(Kind.PIPELINE, name));
        SchemaObject.PipelineInfo pipeline = lookup.metadata().get().pipeline(name);
        if (pipeline != null) {
            needs =
                    needs.and(
                            consuming(
                                    pipeline.spec().targets(name).stream()
                                            .map(QualifiedName::toString)));
        }
        Failure refusal = guard.refusal(needs);
        if (refusal != null) {
            throw new RequestFailure(refusal);
        }
        return ShardCalls.ask(
                partition.shard(),
                reply ->
                        calls(partition, question.getGroup())
                                .export(Team.of(guard.caller().identity()), question, reply));
    }

    private static Needs consuming(Stream<String> streams) {
        return Needs.each(streams.toList(), stream -> Needs.stream(Right.CONSUME, stream));
    }

    private static @Nullable Failure deposed(MetadataView view, long group, StatePage page) {
        return isNewest(view, group, page.getTerm())
                        && (page.getConsumerLog() == 0
                                || isNewest(view, page.getConsumerLog(), page.getConsumerTerm()))
                ? null
                : Failures.of(ErrorCode.LEADER_CHANGED, "a partition has a new leader");
    }

    private static boolean isNewest(MetadataView view, long id, long term) {
        ControlGroup group = view.controlGroup(new ControlGroupId(id));
        return group != null && group.term() == term;
    }

    private static StatePage failed(Failure failure) {
        return StatePage.newBuilder().setFailure(failure).build();
    }

    /** A request with one entry fails as a whole, so that the client follows the leader. */
    StateInstallResponse restore(StateInstallRequest request)
            throws RequestFailure, InterruptedException {
        admit(request.getInstallsCount());
        List<StateInstalled> results =
                install(request.getInstallsList(), _ -> ProgressInstaller.RESTORE);
        if (results.size() == 1 && results.getFirst().hasFailure()) {
            throw new RequestFailure(results.getFirst().getFailure());
        }
        return StateInstallResponse.newBuilder().addAllResults(results).build();
    }

    /**
     * Checks neither rights nor the feature level. Returns one result for each entry.
     *
     * @param epochs gives {@link ProgressInstaller#epoch} by the stream
     */
    public List<StateInstalled> install(
            List<StateInstall> installs, ToLongFunction<ObjectId> epochs)
            throws InterruptedException {
        return each(
                installs,
                install -> {
                    StreamController partition = lookup.partition(install.getGroup());
                    long epoch = epochs.applyAsLong(partition.place().stream());
                    return ShardCalls.ask(
                            partition.shard(),
                            reply -> {
                                StateCalls calls = calls(partition, install.getGroup());
                                if (epoch == ProgressInstaller.RESTORE) {
                                    // Only admins restore, and they may publish anywhere.
                                    calls.install(install, epoch, _ -> true, reply);
                                } else {
                                    calls.install(install, epoch, reply);
                                }
                            });
                },
                failure -> StateInstalled.newBuilder().setFailure(failure).build());
    }

    private StateCalls calls(StreamController partition, long group) {
        return new StateCalls(partition, lookup.partitions().consumersOf(group));
    }

    private void admit(int entries) throws RequestFailure, InterruptedException {
        if (lookup.metadata().get().featureLevel() < FeatureLevel.SURVIVAL) {
            SystemStreamCreator.requireLevel(
                    fresh.fresh(), "copies of instances", FeatureLevel.SURVIVAL);
        }
        if (entries > MOST_ENTRIES) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED, "a request has at most " + MOST_ENTRIES + " entries");
        }
    }

    private static <Q, A> List<A> each(
            List<Q> entries, Start<Q, A> start, Function<Failure, A> failed)
            throws InterruptedException {
        List<CompletableFuture<A>> begun = new ArrayList<>();
        for (Q entry : entries) {
            try {
                begun.add(start.of(entry));
            } catch (RequestFailure e) {
                begun.add(CompletableFuture.failedFuture(e));
            }
        }
        ShardCalls.settle(begun);
        List<A> answers = new ArrayList<>();
        for (CompletableFuture<A> answer : begun) {
            try {
                answers.add(ShardCalls.await(answer));
            } catch (RequestFailure e) {
                answers.add(failed.apply(e.failure()));
            }
        }
        return answers;
    }
}
