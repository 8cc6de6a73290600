package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives parsed documents the meaning that they have in one cluster. It depends on the feature
 * level, on the streams, and on the stored object, none of which the parser knows.
 */
public final class DocumentDefaults {
    private final MetadataView state;
    private final boolean storesChoices;
    private final Map<QualifiedName, StreamSpec> planned = new TreeMap<>();

    /**
     * @param documents those of the change set, whose streams count as existing
     */
    public DocumentDefaults(MetadataView state, List<DesiredObject> documents) {
        this(state, state.featureLevel() >= FeatureLevel.SAFE_DEFAULTS, documents);
    }

    private DocumentDefaults(
            MetadataView state, boolean storesChoices, List<DesiredObject> documents) {
        this.state = state;
        this.storesChoices = storesChoices;
        for (DesiredObject document : documents) {
            if (document.spec() instanceof StreamSpec stream) {
                planned.putIfAbsent(document.name(), stream);
            }
        }
    }

    /** Returns false if {@code storable} leaves the document as it is, in any cluster. */
    public static boolean hasChoices(DesiredObject document) {
        return switch (document.spec()) {
            case GroupSpec group -> !group.choices().equals(GroupChoices.NONE);
            case PipelineSpec pipeline -> pipeline.needsChoices();
            case StreamSpec stream ->
                    stream.mirror() instanceof MirrorSpec.Linked source && source.recordsOnly();
            case Spec _ -> false;
        };
    }

    /**
     * Returns the documents as they may enter the controller's log. Below {@link
     * FeatureLevel#SAFE_DEFAULTS} they equal those that older versions parse from the same text.
     */
    public static List<DesiredObject> storable(MetadataView state, List<DesiredObject> documents) {
        DocumentDefaults defaults = new DocumentDefaults(state, documents);
        return documents.stream().map(defaults::storable).toList();
    }

    /**
     * Resolves the documents without a cluster: {@code deadLetter: none} names a stream if they
     * define one of that name.
     */
    public static List<DesiredObject> together(List<DesiredObject> documents) {
        DocumentDefaults defaults = new DocumentDefaults(MetadataState.genesis(), true, documents);
        return documents.stream().map(defaults::storable).toList();
    }

    private DesiredObject storable(DesiredObject wish) {
        return switch (wish.spec()) {
            case GroupSpec group -> with(wish, storable(wish.name(), group));
            case PipelineSpec pipeline when !storesChoices -> with(wish, withoutChoices(pipeline));
            case StreamSpec stream
                    when !storesChoices && stream.mirror() instanceof MirrorSpec.Linked source ->
                    with(wish, stream.withMirror(source.withRecordsOnly(false)));
            case Spec _ -> wish;
        };
    }

    /** A stream named {@code none} wins over the keyword, which is newer than such streams. */
    private GroupSpec storable(QualifiedName name, GroupSpec group) {
        GroupChoices written = group.choices();
        boolean unordered = storesChoices && written.unordered();
        if (written.noLetters()
                && !group.stream().equals(GroupFields.NO_LETTERS)
                && stream(name.sibling(GroupFields.NO_LETTERS)) != null) {
            return group.with(
                    group.ordering(),
                    group.delivery(),
                    GroupFields.NO_LETTERS,
                    new GroupChoices(unordered, false, false));
        }
        return storesChoices
                ? group
                : group.with(
                        group.ordering(),
                        group.delivery(),
                        group.deadLetter(),
                        new GroupChoices(false, false, written.noLetters()));
    }

    private static PipelineSpec withoutChoices(PipelineSpec pipeline) {
        List<StageSpec> stages =
                pipeline.stages().stream()
                        .map(stage ->
                                stage.onUnknown() == OnUnknown.FAIL
                                        ? stage.withOnUnknown(OnUnknown.DEFAULT)
                                        : stage)
                        .toList();
        return pipeline.with(pipeline.ordering(), pipeline.start(), stages, PipelineChoices.NONE);
    }

    /** Returns the document with the {@code ordering} and {@code start} that the object gets. */
    public DesiredObject completed(DesiredObject written) {
        DesiredObject wish = storable(written);
        if (!storesChoices) {
            return wish;
        }
        Spec spec =
                wish.spec() instanceof PipelineSpec pipeline && pipeline.choices().omitsStart()
                        ? withStart(pipeline, state.pipeline(wish.name()))
                        : wish.spec();
        return with(wish, KeyOrderDefault.applyTo(wish.ref(), spec, this::stream));
    }

    /**
     * A new pipeline begins at the first record, so it misses none that arrives after its input was
     * found empty.
     */
    private static PipelineSpec withStart(PipelineSpec next, @Nullable PipelineInfo now) {
        if (now == null || !now.spec().input().equals(next.input())) {
            return next.with(
                    next.ordering(), new StartPosition.First(), next.stages(), next.choices());
        }
        return next.with(
                next.ordering(),
                now.spec().start(),
                next.stages(),
                new PipelineChoices(next.choices().unordered(), now.spec().choices().omitsStart()));
    }

    private @Nullable StreamSpec stream(QualifiedName name) {
        StreamInfo now = state.stream(name);
        return now == null ? planned.get(name) : planned.getOrDefault(name, now.spec());
    }

    private static DesiredObject with(DesiredObject wish, Spec spec) {
        return new DesiredObject(wish.ref(), wish.labels(), spec, wish.omitted(), wish.origin());
    }
}
