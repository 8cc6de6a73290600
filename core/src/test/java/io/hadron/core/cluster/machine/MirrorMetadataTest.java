package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.MirrorCommand.Held;
import io.hadron.core.cluster.MirrorCommand.Lost;
import io.hadron.core.cluster.MirrorCommand.Pinned;
import io.hadron.core.cluster.MirrorCommand.Promote;
import io.hadron.core.cluster.MirrorCommand.Promoted;
import io.hadron.core.cluster.MirrorCommand.Stopped;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.MirrorState.Pin;
import io.hadron.core.model.MirrorState.Reason;
import io.hadron.core.model.MirrorState.Stop;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorMetadataTest {
    private static final Pin SOURCE = new Pin(new UUID(7, 7), 5);
    private static final DataSize SIZE = DataSize.ofMib(4);
    private static final Stop GONE = new Stop(Reason.SOURCE_GONE, "deleted");
    private static final Stop DIVERGED = new Stop(Reason.DIVERGED, "shorter");

    private MetadataState state = MetadataState.genesis();

    @BeforeEach
    void createMirrors() {
        var heap = new TreeMap<>(Map.of(NodeProfile.HEAP, Long.toString(128L << 20)));
        var profile =
                new NodeProfile(
                        "host:7400",
                        "",
                        "",
                        heap,
                        new NodeVersions("", FeatureLevel.FROM_KAFKA, 1));
        run(
                new MetadataCommand.NodeStarted(
                        Wishes.CLUSTER, Wishes.NODE, profile, Wishes.STORE, 1, 1, 1));
        run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.MIRRORS, 1));
        assertThat(
                        apply(
                                link("eu", "a"),
                                mirror("orders", "orders"),
                                mirror("letters", "letters"),
                                follower()))
                .isEmpty();
    }

    @Test
    void nothingEntersTheLogBelowTheLevel() {
        assertThat(
                        List.of(
                                Wishes.apply("", link("eu", "a")),
                                Wishes.apply("", mirror("a", "a")),
                                Wishes.apply("", follower()),
                                Wishes.delete("", "Link/eu"),
                                promotion("orders"),
                                new MirrorCommand.Report(List.of(), 1)))
                .allMatch(command -> FeatureLevelGate.isTooNew(MetadataState.genesis(), command))
                .noneMatch(command -> FeatureLevelGate.isTooNew(state, command));
    }

    @Test
    void aCompactedMirrorFollowsItsSourceAndItsDocumentStaysValid() {
        DesiredObject plain =
                Wishes.stream(
                        "prices",
                        null,
                        Retention.UNLIMITED.compacted(Duration.ofHours(1), Duration.ofHours(1)));
        var document =
                new DesiredObject(
                                plain.name(),
                                Labels.NONE,
                                ((StreamSpec) plain.spec())
                                        .withMirror(new MirrorSpec.Linked("eu", plain.name())),
                                Origin.NONE)
                        .omitting(plain.omitted());
        apply(document, Wishes.group("local", "prices"));
        report(pinned("prices", 3));
        StreamInfo grown = stream("prices");
        assertThat(grown.spec().maxRecordSize()).isEqualTo(SIZE);
        assertThat(state.controlGroupsOf(ControlGroupKind.SCC, grown.id())).hasSize(3);

        assertThat(apply(document)).isEmpty();
        report(
                pinned("prices", 2),
                new Pinned(grown.id(), 0, new Pin(SOURCE.cluster(), 6), 9, SIZE));
        assertThat(stream("prices")).isEqualTo(grown);
    }

    @Test
    void onlyAMirrorThatNoSpacedSourceCanHaveFilledTurnsDense() {
        run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.FROM_KAFKA, 1));
        report(pinned("orders", 1));

        for (String name : List.of("orders", "letters")) {
            assertThat(apply(mirror(name, "other"))).isEmpty();
            report(new Pinned(stream(name).id(), 1, SOURCE, 1, SIZE).withDense(true));
        }

        assertThat(stream("orders").spec().isDense()).isFalse();
        assertThat(stream("letters").spec().isDense()).isTrue();
    }

    @Test
    void aQuotaHoldsBackOnlyTheMirrorThatExceedsIt() {
        apply(
                new DesiredObject(
                        NamespaceName.DEFAULT.value(),
                        Labels.NONE,
                        new NamespaceSpec(5, null),
                        Origin.NONE));
        report(pinned("orders", 3), pinned("letters", 3));
        assertThat(state.partitionCount()).isEqualTo(4);
        assertThat(stream("letters").copy().obstacle()).contains("its quota is 5");

        apply(Wishes.namespace("default"));
        report(pinned("letters", 3));
        assertThat(state.partitionCount()).isEqualTo(6);
        assertThat(stream("letters").copy().obstacle()).isEmpty();
    }

    @Test
    void aSourceCannotOverfillTheHeap() {
        run(
                HeapNeed.fitted(
                        state,
                        new MirrorCommand.Report(
                                List.of(pinned("orders", 10_000), pinned("letters", 3)), 1)));
        assertThat(state.partitionCount()).isEqualTo(4);
        assertThat(stream("orders").copy().obstacle()).contains("heap");
    }

    @Test
    void aLeaderOfAnotherTermStopsNothingAndLowersNoOffset() {
        ObjectId id = stream("orders").id();
        report(new MirrorCommand.Unproven(id, 0, 0, 9));
        report(new Stopped(id, 0, 0, 2, DIVERGED), new MirrorCommand.Unproven(id, 0, 0, 4));
        assertThat(stream("orders").copy().part(0)).isEqualTo(new MirrorState.Part(null, 0, 0, 9));
    }

    @Test
    void stopsAndLossesAreAuditedOnce() {
        ObjectId id = stream("orders").id();
        long schema = state.schemaVersion();
        report(new Lost(id, 0, 0, 7), new Stopped(id, 0, 0, 1, DIVERGED), new Held(id, 0, 0, 99));
        report(new Lost(id, 0, 0, 7), new Stopped(id, 0, 0, 1, GONE), new Lost(id, 0, 1, 3));
        assertThat(stream("orders").copy().parts())
                .isEqualTo(Map.of(0, new MirrorState.Part(DIVERGED, 7, 99, 0)));
        assertThat(audited(AuditRecord.Action.MIRROR_INCOMPLETE))
                .singleElement()
                .asString()
                .contains("missed 7 offsets", "diverged: shorter");
        assertThat(state.schemaVersion()).isEqualTo(schema);

        IntStream.range(8, 200).forEach(total -> report(new Lost(id, 0, 0, total)));
        assertThat(audited(AuditRecord.Action.MIRROR_INCOMPLETE))
                .hasSize(MirrorReports.MAX_AUDITED);
    }

    @Test
    void anotherUrlKeepsThePinAndAnotherSourceClearsIt() {
        ObjectId id = stream("orders").id();
        report(pinned("orders", 2));
        report(new Stopped(id, 0, 0, 1, GONE), new Stopped(id, 0, 1, 1, DIVERGED));
        apply(link("eu", "b"));
        report(new Stopped(id, 0, 0, 1, GONE));
        assertThat(stream("orders").copy().pin()).isEqualTo(SOURCE);
        assertThat(stream("orders").copy().parts().values())
                .extracting(MirrorState.Part::stop)
                .containsExactly(null, DIVERGED);

        apply(mirror("orders", "other"));
        report(new Pinned(id, 1, SOURCE, 5, SIZE));
        assertThat(state.stream(id).copy().pin()).isNull();
        assertThat(state.stream(id).copy().part(1).stop()).isNull();
    }

    @Test
    void aMirrorOfItselfStopsAtFirstContact() {
        ObjectId id = stream("orders").id();
        report(new Pinned(id, 0, new Pin(Wishes.CLUSTER, id.value()), 1, SIZE));
        assertThat(stream("orders").copy().part(0).stop().problem()).contains("itself");
    }

    @Test
    void aPromotionStartsAllTermsOnceAndOldDocumentsDestroyNothing() {
        report(pinned("orders", 2));
        Promote promotion = promotion("orders", "letters");
        assertThat(run(promotion)).isEmpty();
        assertThat(run(promotion)).isEmpty();
        report(pinned("orders", 5));
        assertThat(apply(mirror("orders", "orders"), follower()))
                .containsExactly(
                        ProblemCode.DATA_LOSS_NOT_ALLOWED, ProblemCode.DATA_LOSS_NOT_ALLOWED);
        assertThat(state.controlGroups()).hasSize(5).allMatch(group -> group.term() == 2);
        assertThat(state.streams()).noneMatch(stream -> stream.spec().isMirror());
        assertThat(state.groups()).hasSize(1).noneMatch(group -> group.spec().mirror());
        assertThat(audited(AuditRecord.Action.FORCED_PROMOTION))
                .singleElement()
                .asString()
                .contains("default/orders", "0:12 1:unknown");

        var options =
                ChangeSet.Options.NONE.allowing(List.of(stream("orders").ref(), follower().ref()));
        assertThat(run(Wishes.apply("", options, mirror("orders", "orders"), follower())))
                .isEmpty();
        assertThat(state.groupsOf(stream("orders").id())).hasSize(1);
        assertThat(run(promotion)).containsExactly(ProblemCode.STATE_CHANGED);
    }

    @Test
    void aPromotedGroupIgnoresItsStartWhereItHasNotBegun() {
        apply(latest("follower", true), latest("local", false));
        run(promotion("orders", "letters"));
        apply(
                Wishes.stream("orders", 2, Retention.UNLIMITED),
                latest("follower", false),
                latest("later", false));

        assertThat(
                        Stream.of("follower", "local", "later")
                                .map(name ->
                                        stream("orders")
                                                .copy()
                                                .startOf(state.group(QualifiedName.parse(name)))
                                                .toString()))
                .containsExactly("first", "latest", "latest");
    }

    @Test
    void aPromotionIsRefusedAsAWhole() {
        assertThat(run(promotion("orders"))).containsExactly(ProblemCode.IN_USE);
        Promote checked = promotion("orders", "letters");
        report(pinned("orders", 2));
        assertThat(run(checked)).containsExactly(ProblemCode.STATE_CHANGED);
        assertThat(state.streams()).allMatch(stream -> stream.spec().isMirror());
    }

    @Test
    void aClusterHasAtMostAHundredLinks() {
        assertThat(
                        apply(
                                IntStream.range(1, 100)
                                        .mapToObj(i -> link("l" + i, "a"))
                                        .toArray(DesiredObject[]::new)))
                .isEmpty();
        assertThat(apply(link("more", "a"))).containsExactly(ProblemCode.LIMIT_EXCEEDED);
        assertThat(state.entries()).contains(new StateEntry.ObjectEntry(state.link("l99")));
    }

    private static DesiredObject link(String name, String host) {
        return new DesiredObject(name, Labels.NONE, new LinkSpec(host, null, null), Origin.NONE);
    }

    private static DesiredObject mirror(String name, String source) {
        return new DesiredObject(
                        QualifiedName.parse(name),
                        Labels.NONE,
                        StreamSpec.standard()
                                .withMirror(
                                        new MirrorSpec.Linked("eu", QualifiedName.parse(source))),
                        Origin.NONE)
                .omitting(OmittedCounts.BOTH);
    }

    private static DesiredObject follower() {
        DesiredObject local = Wishes.group("billing", "orders", "letters");
        return new DesiredObject(
                local.name(),
                Labels.NONE,
                ((GroupSpec) local.spec()).withMirror(true),
                Origin.NONE);
    }

    private static DesiredObject latest(String name, boolean follows) {
        var spec =
                new GroupSpec(
                        new ObjectName("orders"),
                        Ordering.NONE,
                        GroupSpec.DeliveryPolicy.DEFAULT,
                        null,
                        new StartPosition.Latest(),
                        OpenTransactions.SKIP);
        return new DesiredObject(
                QualifiedName.parse(name), Labels.NONE, spec.withMirror(follows), Origin.NONE);
    }

    private Pinned pinned(String name, int partitions) {
        return new Pinned(stream(name).id(), 0, SOURCE, partitions, SIZE);
    }

    private Promote promotion(String... names) {
        return new Promote(
                Stream.of(names)
                        .map(this::stream)
                        .map(mirror ->
                                new Promoted(
                                        mirror.id(), mirror.meta().revision(), List.of(12L, -1L)))
                        .toList(),
                true,
                1);
    }

    private StreamInfo stream(String name) {
        return state.stream(QualifiedName.parse(name));
    }

    private List<String> audited(AuditRecord.Action action) {
        return state.audit().stream()
                .filter(done -> done.action() == action)
                .map(AuditRecord::text)
                .toList();
    }

    private void report(MirrorCommand.Note... notes) {
        assertThat(run(new MirrorCommand.Report(List.of(notes), 1))).isEmpty();
    }

    private List<ProblemCode> apply(DesiredObject... documents) {
        return run(Wishes.apply("", documents));
    }

    private List<ProblemCode> run(MetadataCommand command) {
        Transition step = MetadataMachine.apply(state, state.version() + 1, command);
        state = step.state();
        return step.outcome() instanceof MetadataOutcome.Rejected rejected
                ? rejected.problems().stream().map(Problem::code).toList()
                : List.of();
    }
}
