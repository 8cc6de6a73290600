package io.hadron.simulation.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects of a run with a mirror or backups. Each copy has a namespace of its own. */
public record MirrorObjects(MirrorPlan plan, int replicas, @Nullable OffsetKind offsets) {
    public static final QualifiedName SOURCE = QualifiedName.parse("simulated/orders");
    public static final QualifiedName LEDGER = QualifiedName.parse("simulated/ledger");
    public static final QualifiedName HANDLERS = QualifiedName.parse("simulated/handlers");
    public static final QualifiedName PIPELINE = QualifiedName.parse("simulated/booking");
    public static final QualifiedName IMPOSTOR = QualifiedName.parse("simulated/impostor");
    public static final QualifiedName MIRROR = QualifiedName.parse("mirrored/orders");
    public static final QualifiedName FOLLOWERS = MIRROR.sibling(HANDLERS.name());
    public static final QualifiedName LOCALS = QualifiedName.parse("mirrored/locals");
    public static final QualifiedName RESTORED = QualifiedName.parse("restored/orders");
    public static final QualifiedName RESTORED_HANDLERS = RESTORED.sibling(HANDLERS.name());
    public static final QualifiedName RESTORED_PIPELINE = RESTORED.sibling(PIPELINE.name());
    public static final String STAGE = "book";
    private static final String LINK = "home";

    /** Returns the command that creates the objects with which a run begins. */
    MetadataCommand first() {
        List<DesiredObject> wishes = new ArrayList<>();
        addOrders(wishes, SOURCE, null);
        if (plan.hasLedger()) {
            wishes.add(stream(LEDGER, false, null));
        }
        if (plan.has(Feature.PIPELINE)) {
            wishes.add(pipeline(PIPELINE, List.of(new StageSpec.Output("result", LEDGER))));
        }
        if (plan.has(Feature.LINK)) {
            wishes.add(
                    new DesiredObject(
                            LINK,
                            Labels.NONE,
                            new LinkSpec("hadron://source:7400", null, null),
                            Origin.NONE));
            addOrders(wishes, MIRROR, new MirrorSpec.Linked(LINK, SOURCE));
        }
        if (plan.has(Feature.LOCAL_GROUP)) {
            wishes.add(group(LOCALS, false));
        }
        return create(wishes);
    }

    /** Returns the command that creates the stream to which a link leads after a divergence. */
    public MetadataCommand impostor() {
        return create(List.of(stream(IMPOSTOR, false, null)));
    }

    /** Returns the first command of a restore. */
    public MetadataCommand restored(String point) {
        List<DesiredObject> wishes = new ArrayList<>();
        addOrders(wishes, RESTORED, new MirrorSpec.Restored(point));
        if (plan.has(Feature.PIPELINE)) {
            wishes.add(pipeline(RESTORED_PIPELINE, List.of()));
        }
        return create(wishes);
    }

    private static MetadataCommand create(List<DesiredObject> wishes) {
        return MetadataCommand.ApplyChangeSet.of(
                ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0);
    }

    private void addOrders(
            List<DesiredObject> wishes, QualifiedName name, @Nullable MirrorSpec origin) {
        wishes.add(
                new DesiredObject(
                        name.namespace().value(),
                        Labels.NONE,
                        NamespaceSpec.UNLIMITED,
                        Origin.NONE));
        wishes.add(
                stream(
                        name,
                        plan.has(origin == null ? Feature.COMPACTION : Feature.COMPACTED_COPY),
                        origin));
        if (plan.has(Feature.GROUP)) {
            wishes.add(group(name.sibling(HANDLERS.name()), origin != null));
        }
    }

    private DesiredObject stream(
            QualifiedName name, boolean compacted, @Nullable MirrorSpec origin) {
        var wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        1,
                        replicas,
                        compacted ? CompactedSetup.RETENTION : Retention.UNLIMITED,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return new DesiredObject(
                        name,
                        Labels.NONE,
                        wish.withOffsets(offsets).withMirror(origin),
                        Origin.NONE)
                .omitting(new OmittedCounts(origin instanceof MirrorSpec.Linked, false));
    }

    private static DesiredObject group(QualifiedName name, boolean follows) {
        GroupSpec spec =
                (GroupSpec)
                        Founding.endless(
                                        name.name().value(),
                                        SOURCE.name().value(),
                                        OpenTransactions.SKIP)
                                .spec();
        return new DesiredObject(name, Labels.NONE, spec.withMirror(follows), Origin.NONE);
    }

    private static DesiredObject pipeline(QualifiedName name, List<StageSpec.Output> outputs) {
        var backOff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(400));
        var stage =
                new StageSpec(
                        STAGE,
                        List.of(),
                        List.of(),
                        outputs,
                        Duration.ofMillis(500),
                        100,
                        backOff,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        false);
        var spec =
                new PipelineSpec(
                        SOURCE.name(),
                        List.of(),
                        6,
                        Ordering.NONE,
                        new StartPosition.First(),
                        3,
                        null,
                        List.of(stage),
                        false,
                        EventRules.NONE);
        // The input may be compacted, where the default is another.
        var unordered = new PipelineChoices(true, false);
        return new DesiredObject(
                name,
                Labels.NONE,
                spec.with(spec.ordering(), spec.start(), spec.stages(), unordered),
                Origin.NONE);
    }
}
