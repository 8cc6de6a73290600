package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StartPosition;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The defaults of {@code ordering} and {@code start}, on both sides of their feature level. */
class DocumentDefaultsTest {
    private static final int OLD = FeatureLevel.SAFE_DEFAULTS - 1;
    private static final ChangeSet.Options MAIN =
            ChangeSet.Options.NONE.managedBy(new Managed("main", 7));
    private static final String COMPACTED = "retention: {compact: true}";
    private static final String STAGES = "stages: [{name: a}]";
    private static final String LOG = document("Stream", "log", "");
    private static final String TABLE = document("Stream", "table", COMPACTED);
    private static final String GROUP = "Group/default/x";
    private static final String PIPELINE = "Pipeline/default/x";
    private static final String SINK = "Connector/default/x";

    private MetadataState state = MetadataState.genesis();

    private static String document(String kind, String name, String spec) {
        return "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec);
    }

    private static List<DesiredObject> parse(String... documents) {
        DdlResult parsed =
                DdlParser.parse(List.of(new SourceFile("f", String.join("\n---\n", documents))));
        assertThat(parsed.problems()).isEmpty();
        return parsed.documents();
    }

    private Transition run(MetadataCommand command) {
        Transition step = MetadataMachine.apply(state, state.version() + 1, command);
        assertThat(step.outcome()).isNotInstanceOf(MetadataOutcome.Rejected.class);
        state = step.state();
        return step;
    }

    private void start(int level) {
        var versions = new NodeVersions("", FeatureLevel.NEWEST, 1);
        var profile = new NodeProfile("host:7400", "", "", new TreeMap<>(), versions);
        run(
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1), new NodeId(1), profile, new UUID(2, 1), 1, 1, 1_000));
        raise(level);
    }

    private Transition raise(int level) {
        return run(new MetadataCommand.RaiseLevel(state.clusterId(), level, 1_000));
    }

    private ChangeSet changes(ChangeSet.Options options, String... documents) {
        return ChangeSet.apply("", DocumentDefaults.storable(state, parse(documents)), options);
    }

    private void apply(ChangeSet.Options options, String... documents) {
        ApplyChangeSet command = ApplyChangeSet.of(changes(options, documents), 2_000);
        assertThat(FeatureLevelGate.isTooNew(state, command)).isFalse();
        run(command);
    }

    private void apply(String... documents) {
        apply(ChangeSet.Options.NONE, documents);
    }

    private void assertUnchangedBy(ChangeSet.Options options, String... documents) {
        Plan plan = Planner.plan(state, changes(options, documents));
        assertThat(plan.problems()).isEmpty();
        assertThat(plan.changes()).map(PlannedChange::action).containsOnly(ChangeAction.NONE);
    }

    private SchemaObject stored(String ref) {
        return Objects.requireNonNull(state.object(ObjectRef.parse(ref)));
    }

    private boolean isOrdered(String ref) {
        return DdlRenderer.yaml(stored(ref)).contains("ordering: key");
    }

    private GroupSpec group() {
        return (GroupSpec) stored(GROUP).spec();
    }

    private static String[] readersOf(String stream, String first) {
        return new String[] {
            first,
            document("Group", "x", "stream: " + stream),
            document("Pipeline", "x", "input: " + stream + ", " + STAGES),
            document("Connector", "x", "sink: mine, input: " + stream)
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | Group     | stream: table
                    false | Group     | stream: table, ordering: none
                    false | Group     | stream: log
                    true  | Pipeline  | input: table, stages: [{name: a}]
                    false | Pipeline  | input: table, ordering: none, stages: [{name: a}]
                    false | Pipeline  | input: log, stages: [{name: a}]
                    true  | Connector | sink: mine, input: log
                    true  | Connector | sink: mine@SHA, input: log
                    false | Connector | sink: mine, input: table, ordering: none
                    """)
    void sinksAndTheReadersOfCompactedStreamsKeepTheOrderOfKeys(
            boolean ordered, String kind, String spec) {
        start(FeatureLevel.SAFE_DEFAULTS);
        String document = document(kind, "x", spec.replace("SHA", "0".repeat(64)));

        apply(document, LOG, TABLE);

        assertThat(isOrdered(kind + "/default/x")).isEqualTo(ordered);
        assertUnchangedBy(ChangeSet.Options.NONE, document);
        assertUnchangedBy(ChangeSet.Options.NONE, DdlRenderer.yaml(stored(kind + "/default/x")));
    }

    @ParameterizedTest
    @CsvSource({"'', 100000", "'maxOutstanding: 500000', 500000"})
    void theDefaultOrderBringsItsDefaultOfMaxOutstanding(String field, int outstanding) {
        start(FeatureLevel.SAFE_DEFAULTS);
        apply(TABLE, document("Group", "x", "stream: table, " + field));

        assertThat(group().delivery().maxOutstanding()).isEqualTo(outstanding);
    }

    @Test
    void aStreamThatBecomesCompactedOrdersTheReadersThatHaveNotChosen() {
        start(FeatureLevel.SAFE_DEFAULTS);
        String[] documents = readersOf("log", LOG);
        apply(MAIN, documents);
        apply(document("Group", "loose", "stream: log, ordering: none"));

        List<ObjectRef> losing = List.of(ObjectRef.parse("Stream/default/log"));
        apply(
                ChangeSet.Options.NONE.takingOver().allowing(losing),
                document("Stream", "log", COMPACTED));

        assertThat(List.of(GROUP, PIPELINE)).allMatch(this::isOrdered);
        assertThat(isOrdered("Group/default/loose")).isFalse();
        assertUnchangedBy(MAIN, documents[1], documents[2]);
    }

    @Test
    void anUpgradeLetsStoredSourcesHoldTheirInputButNoJobThatMayHaveEnded() {
        start(OLD);
        apply(
                LOG,
                TABLE,
                document(
                        "Connector",
                        "x",
                        "source: changes, output: table, config: {stream: log, id: a, revision: b}"),
                document("Job", "x", "run: wordcount, source: stream, config: {stream: log}"));
        var log = stored("Stream/default/log").id();
        assertThat(state.groupsOf(log)).isEmpty();

        raise(FeatureLevel.SAFE_DEFAULTS);

        ObjectRef source = ObjectRef.parse("Connector/default/x");
        assertThat(state.groupsOf(log))
                .map(hold -> Owned.ownerOrSelf(hold.ref()))
                .containsExactly(source);
        List<ObjectRef> gone = List.of(source);
        run(
                ApplyChangeSet.of(
                        ChangeSet.deletion("", gone, ChangeSet.Options.NONE.allowing(gone)),
                        3_000));
        assertThat(state.groupsOf(log)).isEmpty();
    }

    @Test
    void anUpgradeOrdersStoredObjectsAndLeavesThemWithTheirBranch() {
        start(OLD);
        String[] documents = readersOf("table", TABLE);
        apply(MAIN, documents);
        List<String> readers = List.of(GROUP, PIPELINE, SINK);
        assertThat(readers).noneMatch(this::isOrdered);
        List<SchemaObject> before = state.objects();
        long version = state.schemaVersion();

        Transition upgrade = raise(FeatureLevel.SAFE_DEFAULTS);

        assertThat(readers).allMatch(this::isOrdered);
        var input = state.group(((WorkInfo) stored(SINK)).owned(Owned.INPUT));
        assertThat(Objects.requireNonNull(input).spec().ordering()).isEqualTo(Ordering.KEY);
        for (SchemaObject old : before) {
            SchemaObject now = Objects.requireNonNull(state.object(old.ref()));
            assertThat(now.id()).isEqualTo(old.id());
            assertThat(now.meta().managed()).isEqualTo(old.meta().managed());
        }
        assertThat(upgrade.events())
                .hasAtLeastOneElementOfType(MetadataEvent.GroupChanged.class)
                .hasAtLeastOneElementOfType(MetadataEvent.PipelineChanged.class);
        assertThat(state.schemaVersion()).isGreaterThan(version);
        assertUnchangedBy(MAIN, documents);
    }

    @Test
    void aForcedRecoveryThatRaisesTheLevelOrdersThemToo() {
        start(OLD);
        apply(readersOf("table", TABLE));

        run(new MetadataCommand.ForceController(new NodeId(1), List.of(), "fire", 3_000));

        assertThat(List.of(GROUP, PIPELINE, SINK)).allMatch(this::isOrdered);
    }

    @Test
    void aFollowingGroupGetsTheDefaultOnlyAtItsPromotion() {
        start(FeatureLevel.SAFE_DEFAULTS);
        apply(
                document("Stream", "table", COMPACTED + ", mirror: {restore: t}"),
                document("Group", "x", "stream: table, mirror: true"));
        assertThat(isOrdered(GROUP)).isFalse();

        var mirror = new MirrorCommand.Promoted(stored("Stream/default/table").id(), 0, List.of());
        run(new MirrorCommand.Promote(List.of(mirror), false, 3_000));

        assertThat(isOrdered(GROUP)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'', first", "'start: latest,', latest", "'start: 7,', 7"})
    void aPipelineKeepsItsStartAndItsExportStatesOnlyAWrittenOne(String field, String start) {
        start(FeatureLevel.SAFE_DEFAULTS);
        apply(LOG, document("Pipeline", "x", "input: log, " + field + " " + STAGES));

        assertThat(((PipelineSpec) stored(PIPELINE).spec()).start()).hasToString(start);
        assertThat(DdlRenderer.yaml(stored(PIPELINE)).contains("start:"))
                .isEqualTo(!field.isEmpty());
        assertUnchangedBy(
                ChangeSet.Options.NONE, document("Pipeline", "x", "input: log, " + STAGES));
    }

    @Test
    void belowTheLevelAPipelineStartsAtTheEnd() {
        start(OLD);
        apply(LOG, document("Pipeline", "x", "input: log, " + STAGES));

        assertThat(((PipelineSpec) stored(PIPELINE).spec()).start())
                .isEqualTo(new StartPosition.Latest());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Group    | stream: log, ordering: none
                    Group    | stream: log, maxDeliveries: 10
                    Pipeline | input: log, stages: [{name: a}]
                    Pipeline | input: log, start: first, stages: [{name: a, retry: {onUnknown: fail}}]
                    """)
    void belowTheLevelNoChoiceEntersTheLog(String kind, String spec) {
        start(OLD);
        String document = document(kind, "x", spec);
        ChangeSet parsed = ChangeSet.apply("", parse(LOG, document), ChangeSet.Options.NONE);

        assertThat(FeatureLevelGate.isTooNew(state, ApplyChangeSet.of(parsed, 0))).isTrue();
        assertThat(Planner.plan(state, parsed).problems()).isEmpty();
        apply(LOG, document);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Pipeline | input: log, unique: key, dedupe: 0s, stages: [{name: a}] | dedupe: 0s
                    Pipeline | input: log, dedupe: 1h, stages: [{name: a}]              | without 'unique: key'
                    Group    | stream: log, deadLetter: none                            | deadLetter: none
                    Group    | stream: log, ordering: key, onFailure: deadLetter        | in spec.deadLetter
                    Stream   | retention: {time: 1d, unfinished: delete}                | retention.unfinished
                    """)
    void belowTheLevelAValueWithoutAnOlderMeaningIsRefused(String kind, String spec, String field) {
        start(OLD);
        ChangeSet changes = changes(ChangeSet.Options.NONE, LOG, document(kind, "x", spec));

        assertThat(FeatureLevelGate.isTooNew(state, ApplyChangeSet.of(changes, 0))).isTrue();
        assertThat(Planner.plan(state, changes).problems())
                .singleElement()
                .asString()
                .contains("f:3", field + " needs feature level 20", "hadron cluster upgrade");
    }

    @Test
    void aStreamNamedNoneKeepsGettingItsDeadLetters() {
        start(OLD);
        String[] documents = {
            LOG,
            document("Stream", "none", ""),
            document("Group", "x", "stream: log, deadLetter: none, maxDeliveries: 10")
        };
        apply(documents);
        raise(FeatureLevel.SAFE_DEFAULTS);

        assertThat(group().deadLetter()).isEqualTo(new ObjectName("none"));
        assertUnchangedBy(ChangeSet.Options.NONE, documents[2]);
    }
}
