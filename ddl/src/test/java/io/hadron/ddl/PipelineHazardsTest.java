package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.OpenWork;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The hazards between a pipeline and other objects. Each document has one line. */
class PipelineHazardsTest {
    private static final String PLAIN = "{kind: Stream, metadata: {name: in}}";
    private static final String COMPACTED =
            "{kind: Stream, metadata: {name: in}, spec: {retention: {compact: true}}}";
    private static final String WAITS =
            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, triggers: [go], stages: [{name: w, await: {types: [ok]}}]}}";
    private static final String SLEEPS = WAITS.replace("types: [ok]", "timeout: 1s");
    private static final String CANCELS = SLEEPS.replace("stages:", "cancelOn: [stop], stages:");
    private static final String OTHER = "{kind: Stream, metadata: {name: other}}";
    private static final String CHILD =
            "{kind: Pipeline, metadata: {name: c}, spec: {input: other, stages: [{name: a}, {name: b, after: [a]}, {name: u, onFailure: [b]}]}}";
    private static final String DECLARED = CHILD.replace("[b]}", "[b], undoes: [a]}");
    private static final String CALLER =
            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: x, call: c}]}}";
    private static final String KEEPS_MONEY =
            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, deadLetter: other, stages: [{name: a, outputs: [{name: o}]}, {name: b, after: [a]}, {name: c, after: [b]}, {name: u, onFailure: [c], dependencies: [a.o]}]}}";
    private static final ObjectRef READER = ObjectRef.parse("Pipeline/default/p");

    private MetadataState state = MetadataState.genesis();

    @BeforeEach
    void start() {
        startAt(FeatureLevel.NEWEST);
    }

    private void startAt(int level) {
        state = MetadataState.genesis();
        var profile =
                new NodeProfile(
                        "host:7400",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("", FeatureLevel.NEWEST, 1));
        commit(
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1), new NodeId(1), profile, new UUID(2, 1), 1, 1, 0));
        commit(new MetadataCommand.RaiseLevel(state.clusterId(), level, 0));
    }

    private void commit(MetadataCommand command) {
        var transition = MetadataMachine.apply(state, state.version() + 1, command);
        assertThat(transition.outcome()).isNotInstanceOf(MetadataOutcome.Rejected.class);
        state = transition.state();
    }

    private static DdlResult parse(String... documents) {
        DdlResult parsed =
                DdlParser.parse(List.of(new SourceFile("f", String.join("\n---\n", documents))));
        assertThat(parsed.problems()).isEmpty();
        return parsed;
    }

    private static ChangeSet changes(String... documents) {
        return ChangeSet.apply("", parse(documents).documents(), ChangeSet.Options.NONE);
    }

    /** Applies documents as the replay of a log does. */
    private void store(String... documents) {
        commit(MetadataCommand.ApplyChangeSet.of(changes(documents), 0));
    }

    private Consequences plan(String... documents) {
        return new Consequences(
                state,
                Planner.plan(state, changes(documents)),
                _ ->
                        new Backlog(
                                true,
                                false,
                                0,
                                0,
                                0,
                                Map.of(),
                                Map.of(),
                                0,
                                0,
                                Map.of(),
                                OpenWork.NONE));
    }

    private static void assertRefused(List<Problem> problems, int line, String reason) {
        assertThat(problems).singleElement().asString().startsWith("f:" + line).contains(reason);
    }

    private static void assertOnlyWarned(Consequences plan) {
        assertThat(plan.problems()).isEmpty();
        assertThat(plan.warnings(READER)).singleElement().asString().contains("compacted stream");
    }

    @Test
    void aNewWaitOnACompactedInputIsRefused() {
        assertRefused(parse(COMPACTED, WAITS).lint(), 3, "compacted stream");
        assertRefused(plan(COMPACTED, CANCELS).problems(), 3, "compacted stream");
        assertThat(plan(COMPACTED, SLEEPS).problems()).isEmpty();
        store(COMPACTED, SLEEPS);
        assertRefused(plan(WAITS).problems(), 1, "compacted stream");
    }

    @Test
    void theInputOfAWaitCannotBeCompacted() {
        store(PLAIN, WAITS);
        assertRefused(plan(COMPACTED).problems(), 1, "cannot be compacted");
        assertRefused(plan(WAITS, COMPACTED).problems(), 3, "cannot be compacted");
        assertThat(plan(SLEEPS, COMPACTED).problems()).isEmpty();
    }

    @Test
    void aStoredWaitGoesOnButGetsNoFurtherType() {
        store(COMPACTED, WAITS);
        assertOnlyWarned(plan(COMPACTED, WAITS));
        assertOnlyWarned(plan(WAITS.replace("[ok]", "[ok], timeout: 1d")));
        assertThat(plan(COMPACTED).problems()).isEmpty();
        assertRefused(plan(WAITS.replace("[ok]", "[ok, fine]")).problems(), 1, "compacted stream");
    }

    @Test
    void aRestoreBringsAStoredWaitBack() {
        String staged = COMPACTED.replace("retention", "mirror: {restore: t}, retention");
        assertOnlyWarned(plan(staged, WAITS));
        store(staged);
        assertOnlyWarned(plan(WAITS));
    }

    @Test
    void aChildWithoutUndoesIsRefusedWhicheverDocumentComesLast() {
        assertRefused(plan(PLAIN, OTHER, CHILD, CALLER).problems(), 5, "u of c lacks 'undoes'");
        store(PLAIN, OTHER, CHILD);
        assertRefused(plan(PLAIN, CALLER).problems(), 3, "u of c lacks 'undoes'");
        assertThat(plan(CALLER, DECLARED).problems()).isEmpty();
        store(CALLER, DECLARED);
        assertRefused(plan(PLAIN, CHILD).problems(), 3, "u of c lacks 'undoes'");
    }

    @Test
    void aStoredPairStaysButGetsNoFurtherCallerOrCompensation() {
        store(PLAIN, OTHER, CHILD, CALLER);
        assertThat(plan(PLAIN, OTHER, CHILD, CALLER).problems()).isEmpty();
        assertThat(plan(OTHER).problems()).isEmpty();
        assertThat(plan(CHILD.replace("name: a", "name: a, timeout: 9s")).problems()).isEmpty();
        assertThat(plan(CALLER).warnings(READER)).singleElement().asString().contains("'undoes'");
        assertRefused(plan(CALLER.replace("name: p", "name: q")).problems(), 1, "call in q");
        assertRefused(
                plan(CHILD.replace("[b]}", "[b]}, {name: v, onFailure: [b]}")).problems(),
                1,
                "v of c lacks 'undoes'");
    }

    @Test
    void aRestoreBringsAStoredPairAndAStoredLossBack() {
        String restored = "}, spec: {mirror: {restore: t}}}";
        store(PLAIN.replace("}}", restored), OTHER.replace("}}", restored));
        assertThat(plan(CHILD, CALLER).problems()).isEmpty();
        assertThat(plan(KEEPS_MONEY).problems()).isEmpty();
    }

    @Test
    void aGraphThatEndsWithWorkLeftIsRefusedUnlessItIsStored() {
        store(PLAIN, OTHER);
        assertRefused(plan(KEEPS_MONEY).problems(), 1, "u does not undo a");
        store(KEEPS_MONEY);
        assertThat(plan(KEEPS_MONEY).problems()).isEmpty();
        assertThat(plan(KEEPS_MONEY).warnings(READER)).hasSize(1);
    }

    @Test
    void belowTheLevelOfSafeDefaultsTheseAreWarnings() {
        startAt(FeatureLevel.HANDLERS);
        store(PLAIN, OTHER, CHILD);
        for (String document : List.of(CALLER, KEEPS_MONEY)) {
            assertThat(plan(document).problems()).isEmpty();
            assertThat(plan(document).warnings(READER)).hasSize(1);
        }
    }

    @Test
    void earlyEventsGetAWarningOnlyIfRetentionMayDeleteThem() {
        String early = WAITS.replace("stages:", "earlyEvents: 1h, stages:");
        String deletes = COMPACTED.replace("compact: true", "time: 59m, unfinished: delete");
        assertThat(plan(deletes, early).warnings(READER))
                .singleElement()
                .asString()
                .contains("retention deletes them sooner");
        assertThat(plan(deletes.replace("59m", "1h"), early).warnings(READER)).isEmpty();
        assertThat(plan(deletes.replace("delete", "keep"), early).warnings(READER)).isEmpty();
    }
}
