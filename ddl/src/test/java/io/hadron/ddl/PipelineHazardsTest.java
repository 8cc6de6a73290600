package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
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
    private static final String WRITES =
            "{kind: Pipeline, metadata: {name: q}, spec: {input: in, triggers: [ask], stages: [{name: a, outputs: [{name: o, stream: in}]}]}}";
    private static final ObjectRef READER = ObjectRef.parse("Pipeline/default/p");
    private static final ObjectRef WRITER = ObjectRef.parse("Pipeline/default/q");

    private MetadataState state = MetadataState.genesis();

    @BeforeEach
    void start() {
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
        commit(new MetadataCommand.RaiseLevel(state.clusterId(), FeatureLevel.NEWEST, 0));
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
                _ -> new Backlog(true, false, 0, 0, 0, Map.of(), Map.of(), 0, 0, Map.of()));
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
    void anOutputToAKeyedInputIsNamedWhicheverPipelineComesLast() {
        assertThat(parse(WAITS, WRITES).warnings()).hasSize(1);
        assertThat(parse(SLEEPS, WRITES).warnings()).isEmpty();
        store(PLAIN, WAITS);
        assertThat(plan(WRITES).warnings(WRITER))
                .singleElement()
                .asString()
                .contains("a.o goes to the input of " + READER);
        store(SLEEPS, WRITES);
        assertThat(plan(WRITES).warnings(WRITER)).isEmpty();
        assertThat(plan(CANCELS).warnings(READER))
                .anyMatch(text -> text.contains(WRITER + " writes outputs"));
    }

    @Test
    void earlyEventsThatOutlastTheRetentionGetAWarning() {
        String early = WAITS.replace("stages:", "earlyEvents: 1h, stages:");
        assertThat(plan(COMPACTED.replace("compact: true", "time: 59m"), early).warnings(READER))
                .singleElement()
                .asString()
                .contains("retention deletes them sooner");
        assertThat(plan(COMPACTED.replace("compact: true", "time: 1h"), early).warnings(READER))
                .isEmpty();
    }
}
