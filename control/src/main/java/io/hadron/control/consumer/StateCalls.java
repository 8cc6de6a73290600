package io.hadron.control.consumer;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.pipeline.StateExports;
import io.hadron.control.pipeline.StateImports;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateSummary;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls with which links and backups copy the pipelines of a partition. Shard thread only. */
public record StateCalls(ReadablePartition partition, @Nullable ConsumerController controller) {

    /** A deposed leader may answer, in its term. */
    public void export(Team team, StateQuestion question, Reply<StatePage> reply) {
        serve(
                question.getName(),
                reply,
                (term, pipeline) -> term.exports.call(team, pipeline.id(), question, reply));
    }

    /**
     * Installs a page whose outputs go to the streams of the pipeline's document, or to mirrors of
     * the same link.
     */
    public void install(StateInstall install, long epoch, Reply<StateInstalled> reply) {
        install(install, epoch, this::sharesLink, reply);
    }

    /**
     * Installs a page, and answers after its commit.
     *
     * @param epoch as in {@link ProgressInstaller}
     * @param mayPublish the sender's rights, for streams that only older revisions write to
     */
    public void install(
            StateInstall install,
            long epoch,
            Predicate<QualifiedName> mayPublish,
            Reply<StateInstalled> reply) {
        Failure refusal = new ProgressInstaller(partition, controller, epoch).refusal();
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        serve(
                install.getName(),
                reply,
                (term, pipeline) -> {
                    PipelineView view = Objects.requireNonNull(term.view().pipeline(pipeline.id()));
                    if (!StateImports.follows(partition, pipeline)
                            || (!view.isFollowing() && view.counts().started() > 0)) {
                        reply.fail(
                                Failures.of(
                                        ErrorCode.IMPORT_REFUSED,
                                        "the pipeline " + pipeline.name() + " is local"));
                        return;
                    }
                    Set<QualifiedName> targets = pipeline.spec().targets(pipeline.name());
                    term.imports.take(
                            pipeline.id(),
                            install,
                            stream ->
                                    view.graph().streams().contains(stream)
                                            || targets.contains(stream)
                                            || metadata().stream(stream) == null
                                            || mayPublish.test(stream),
                            reply);
                });
    }

    /**
     * Returns the figures of a following pipeline, or null unless it is led here and has a whole
     * round.
     */
    public @Nullable StateSummary summary(String name) {
        PipelineTerm term = controller == null ? null : controller.pipelines();
        SchemaObject.PipelineInfo pipeline = find(name);
        PipelineView view =
                term == null || pipeline == null ? null : term.view().pipeline(pipeline.id());
        return view == null || !view.hasCopy()
                ? null
                : StateExports.summary(view, partition).setInputEnd(view.head()).build();
    }

    private boolean sharesLink(QualifiedName name) {
        SchemaObject.StreamInfo stream = metadata().stream(name);
        return stream != null
                && stream.spec().mirror() instanceof MirrorSpec.Linked other
                && partition.spec().mirror() instanceof MirrorSpec.Linked own
                && own.link().equals(other.link());
    }

    private void serve(
            String name,
            Reply<?> reply,
            BiConsumer<PipelineTerm, SchemaObject.PipelineInfo> action) {
        PipelineTerm term = controller == null ? null : controller.pipelines();
        SchemaObject.PipelineInfo pipeline = find(name);
        if (metadata().featureLevel() < FeatureLevel.SURVIVAL) {
            reply.fail(
                    Failures.of(
                            ErrorCode.NOT_AVAILABLE_YET,
                            "copies of open instances need feature level "
                                    + FeatureLevel.SURVIVAL
                                    + "; run hadron cluster upgrade"));
        } else if (!partition.isServing()) {
            reply.fail(partition.notServing());
        } else if (controller != null && !controller.isLeading()) {
            reply.fail(controller.notLeading());
        } else if (term == null
                || pipeline == null
                || term.view().pipeline(pipeline.id()) == null) {
            reply.fail(ProgressReader.starting(partition, name));
        } else {
            term.serve(reply, () -> action.accept(term, pipeline));
        }
    }

    private SchemaObject.@Nullable PipelineInfo find(String name) {
        return PipelineTerm.defined(partition).stream()
                .filter(each -> each.name().name().value().equals(name))
                .findFirst()
                .orElse(null);
    }

    private MetadataView metadata() {
        return partition.metadata();
    }
}
