package io.hadron.control.consumer;

import static io.hadron.control.consumer.Schemas.document;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.OpenWork;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectRef;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyedGrowthTest {
    private static final String UNIQUE = "unique: key, stages: [{name: a}]";
    private static final String GROWN = document("Stream", "in", "partitions: 2");
    private static final Backlog BUSY =
            new Backlog(true, false, 1, 0, 0, Map.of(), Map.of(), 1, 1, Map.of(), OpenWork.NONE);

    private static Consequences of(String pipeline, Backlog backlog, String... changes) {
        return of(FeatureLevel.WORKFLOWS, pipeline, backlog, changes);
    }

    private static Consequences of(int level, String pipeline, Backlog backlog, String... changes) {
        var state =
                Schemas.atLevel(
                        level,
                        document("Stream", "in", ""),
                        document("Pipeline", "p", "input: in, triggers: [go], " + pipeline));
        return new Consequences(state, Planner.plan(state, Schemas.changes(changes)), _ -> backlog);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    unique: key, stages: [{name: a}]          | true  | 2 | 0 | 2 of them are open
                    stages: [{name: a}]                       | true  | 2 | 0 | 2 of them are open
                    stages: [{name: a, await: {types: [ok]}}] | true  | 0 | 3 | has not read 3 events
                    unique: key, stages: [{name: a}]          | false | 0 | 0 | not all partitions
                    unique: key, stages: [{name: a}]          | true  | 0 | 0 | ''
                    stages: [{name: a, await: {timeout: 1s}}] | false | 0 | 3 | ''
                    """)
    void keysMoveOnlyIfNoInstanceNeedsThem(
            String pipeline, boolean complete, long keyed, long unread, String reason) {
        var backlog =
                new Backlog(
                        complete,
                        false,
                        keyed,
                        0,
                        0,
                        Map.of(),
                        Map.of(),
                        keyed,
                        unread,
                        Map.of(),
                        OpenWork.NONE);
        assertThat(of(pipeline, backlog, GROWN).problems())
                .hasSize(reason.isEmpty() ? 0 : 1)
                .allMatch(problem -> problem.message().contains(reason));
    }

    @Test
    void theInputGrowsOnceEventsFollowTheirInstances() {
        Consequences grown = of(FeatureLevel.OUTCOMES, UNIQUE, BUSY, GROWN);
        assertThat(grown.problems()).isEmpty();
        assertThat(grown.warnings(ObjectRef.parse("Stream/default/in")))
                .anyMatch(text -> text.contains("may start a second instance"));
    }

    @Test
    void otherChangesOfTheInputPass() {
        assertThat(of(UNIQUE, BUSY, document("Stream", "in", "maxRecordSize: 2MiB")).problems())
                .isEmpty();
    }

    @Test
    void aPipelineThatMovesToAMirrorFreesItsInputAndIsWarned() {
        Consequences moved =
                of(
                        UNIQUE,
                        BUSY,
                        GROWN,
                        document("Link", "eu", "url: 'hadron://127.0.0.1:1'"),
                        document("Stream", "copy", "mirror: {link: eu}"),
                        document("Pipeline", "p", "input: copy, " + UNIQUE));
        assertThat(moved.problems()).isEmpty();
        assertThat(moved.warnings(ObjectRef.parse("Pipeline/default/p")))
                .anyMatch(text -> text.contains("its input is a mirror"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    20 | dedupe: 1h              | false | 0 | 0 | 1
                    20 | dedupe: 1h              | true  | 0 | 1 | 1
                    20 | dedupe: 1h              | true  | 1 | 0 | 0
                    20 | dedupe: 0s              | false | 1 | 1 | 0
                    20 | dedupe: 0s, unique: key | true  | 1 | 0 | 1
                    19 | unique: key             | true  | 1 | 1 | 0
                    """)
    void keysMoveOnlyWithConsentWhileARepeatCouldStartAgain(
            int level, String fields, boolean complete, long open, long unread, int refusals) {
        var backlog =
                new Backlog(
                        complete,
                        false,
                        open,
                        0,
                        0,
                        Map.of(),
                        Map.of(),
                        open,
                        unread,
                        Map.of(),
                        OpenWork.NONE);

        assertThat(of(level, fields + ", stages: [{name: a}]", backlog, GROWN).problems())
                .hasSize(refusals)
                .allMatch(problem ->
                        problem.advice().endsWith("--allow-data-loss Stream/default/in"));
    }
}
