package io.hadron.ddl;

import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StageFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.Kind;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Ordering;

/**
 * Below {@link FeatureLevel#SAFE_DEFAULTS}, nodes wrote their defaults into the documents that they
 * exported. A cluster at that level would take these values for an author's choices.
 *
 * <p>{@code start: latest} stays. It is where the pipeline has begun, and an upgrade keeps it too.
 */
public final class ExportedDefaults {
    private ExportedDefaults() {}

    /**
     * Returns the document without the values that its author may never have written.
     *
     * @param featureLevel of the cluster that has exported the document; 0 = unknown
     */
    public static DocumentView removedFrom(DocumentView document, int featureLevel) {
        if (featureLevel >= FeatureLevel.SAFE_DEFAULTS
                || !(document.is(Kind.GROUP) || document.is(Kind.PIPELINE))) {
            return document;
        }
        SpecView spec = document.spec();
        if (spec.is(GroupFields.ORDERING, Ordering.NONE)) {
            spec = spec.without(GroupFields.ORDERING);
        }
        if (spec.is(GroupFields.MAX_DELIVERIES, DeliveryPolicy.DEFAULT.maxDeliveries())
                && !spec.has(GroupFields.DEAD_LETTER)) {
            spec = spec.without(GroupFields.MAX_DELIVERIES);
        }
        if (spec.has(PipelineFields.STAGES)) {
            spec =
                    spec.with(
                            PipelineFields.STAGES.path(),
                            spec.items(PipelineFields.STAGES).stream()
                                    .map(stage -> withoutFail(stage).fields())
                                    .toList());
        }
        return document.withSpec(spec);
    }

    private static SpecView withoutFail(SpecView stage) {
        return stage.is(StageFields.ON_UNKNOWN, OnUnknown.FAIL)
                ? stage.without(StageFields.ON_UNKNOWN)
                : stage;
    }
}
