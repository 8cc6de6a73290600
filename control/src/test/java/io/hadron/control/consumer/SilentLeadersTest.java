package io.hadron.control.consumer;

import static io.hadron.control.consumer.Schemas.document;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.OpenWork;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A partition without an answer may have open instances. */
class SilentLeadersTest {
    private static final String CALLER =
            document(
                    "Pipeline",
                    "p",
                    "input: in, triggers: [go], stages: [{name: w, await: {types: [ok]}}, {name: a, call: c}, {name: b, dependencies: [a.paid], outputs: [{name: o, stream: out}]}]");
    private static final String CHILD =
            document(
                    "Pipeline",
                    "c",
                    "input: calls, returns: [x.paid], stages: [{name: x, outputs: [{name: paid}]}]");
    private static final String SAGA =
            document(
                    "Pipeline",
                    "s",
                    "input: calls, stages: [{name: a}, {name: u, onFailure: [a]}]");
    private static final String PLAIN =
            document("Pipeline", "p", "input: in, triggers: [go], stages: [{name: z}]");

    private static List<Problem> problems(int level, ChangeSet changes, boolean answers) {
        MetadataState state =
                Schemas.atLevel(
                        level,
                        document("Stream", "in", ""),
                        document("Stream", "calls", ""),
                        document("Stream", "out", ""),
                        CALLER,
                        CHILD,
                        SAGA);
        Backlog backlog =
                new Backlog(
                        answers, false, 0, 0, 0, Map.of(), Map.of(), 0, 0, Map.of(), OpenWork.NONE);
        return new Consequences(state, Planner.plan(state, changes), _ -> backlog).problems();
    }

    private static ChangeSet deletion(String... objects) {
        return ChangeSet.deletion(
                "", Stream.of(objects).map(ObjectRef::parse).toList(), ChangeSet.Options.NONE);
    }

    static Stream<ChangeSet> risky() {
        return Stream.of(
                Schemas.changes(CALLER.replace("paid", "fee"), CHILD.replace("paid", "fee")),
                Schemas.changes(PLAIN, CHILD.replace("input: calls", "input: out")),
                Schemas.changes(PLAIN, document("Stream", "in", "retention: {compact: true}")),
                Schemas.changes(PLAIN, document("Stream", "out", "type: OutTable")),
                Schemas.changes(PLAIN.replace("[go]", "[ok]")),
                deletion("Pipeline/default/p"),
                deletion("Pipeline/default/s"));
    }

    @ParameterizedTest
    @MethodSource("risky")
    void aChangeThatMayStrandInstancesWaitsForAllLeaders(ChangeSet changes) {
        assertThat(problems(FeatureLevel.NEWEST, changes, false))
                .isNotEmpty()
                .allMatch(problem -> problem.advice().contains("all partitions have a leader"));
        assertThat(problems(FeatureLevel.NEWEST, changes, true)).isEmpty();
        assertThat(problems(FeatureLevel.HANDLERS, changes, false)).isEmpty();
    }

    @Test
    void otherChangesNeedNoLeader() {
        for (ChangeSet changes :
                List.of(
                        Schemas.changes(CALLER, CHILD, SAGA),
                        Schemas.changes(CHILD.replace("name: x,", "name: x, timeout: 9s,")),
                        deletion("Pipeline/default/p", "Pipeline/default/c"))) {
            assertThat(problems(FeatureLevel.NEWEST, changes, false)).isEmpty();
        }
    }
}
