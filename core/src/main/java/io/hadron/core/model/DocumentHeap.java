package io.hadron.core.model;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Estimates the heap for the parts of a document that its author can multiply: labels, stages and
 * lists. No replicated decision uses these numbers, so they may change.
 */
public final class DocumentHeap {
    private static final int TEXT_BYTES = 48;
    private static final int STAGE_BYTES = 350;
    private static final int DEPENDENCY_BYTES = 120;
    private static final int OUTPUT_BYTES = 150;

    private DocumentHeap() {}

    public static long bytes(Labels labels, Spec spec) {
        return bytes(labels.values().keySet()) + bytes(labels.values().values()) + bytes(spec);
    }

    /** Leaves out roles, issuers and the documents of workers, which have limits of their own. */
    public static long bytes(Spec spec) {
        return switch (spec) {
            case PipelineSpec pipeline ->
                    bytes(pipeline.triggers())
                            + bytes(pipeline.events().cancelOn())
                            + (long) DEPENDENCY_BYTES * pipeline.end().returns().size()
                            + pipeline.stages().stream().mapToLong(DocumentHeap::ofStage).sum();
            case GroupSpec group -> bytes(group.types());
            case NamespaceSpec _,
                    StreamSpec _,
                    ScheduleSpec _,
                    LinkSpec _,
                    WorkSpec _,
                    RoleSpec _,
                    IssuerSpec _ ->
                    0;
        };
    }

    private static long ofStage(StageSpec stage) {
        return STAGE_BYTES
                + bytes(stage.after())
                + bytes(stage.onFailure())
                + bytes(Objects.requireNonNullElse(stage.undoes(), List.<String>of()))
                + (stage.await() == null ? 0 : bytes(stage.await().types()))
                + (long) DEPENDENCY_BYTES * (stage.dependencies().size() + stage.uses().size())
                + (long) OUTPUT_BYTES * stage.outputs().size();
    }

    private static long bytes(Collection<String> texts) {
        long sum = 0;
        for (String text : texts) {
            sum += TEXT_BYTES + text.length();
        }
        return sum;
    }
}
