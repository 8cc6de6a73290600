package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.OpenWork;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.planner.RecoveryLosses;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each warning of the guide on changes. */
class ChangeWarningsTest {
    private static final Backlog BUSY =
            new Backlog(
                    true, false, 7, 3, 2, Map.of(), Map.of("a", 5L), 0, 0, Map.of(), OpenWork.NONE);
    private static final Backlog LOOPING =
            new Backlog(
                    true,
                    false,
                    7,
                    0,
                    0,
                    Map.of(),
                    Map.of("a", 5L, "b", 6L),
                    0,
                    0,
                    Map.of(),
                    OpenWork.NONE);
    private static final String STAGE = "{name: a, outputs: [{name: o, stream: out}]}";

    private static String document(String name, String fields) {
        return switch (name) {
            case "g" -> Schemas.document("Group", name, "stream: in, " + fields);
            case "p" ->
                    Schemas.document(
                            "Pipeline",
                            name,
                            "input: in, "
                                    + (fields.contains("stages") ? "" : "stages: [" + STAGE + "], ")
                                    + fields);
            default -> Schemas.document("Stream", name, fields);
        };
    }

    private static MetadataState schema(String changed, String fields) {
        Map<String, String> all = new TreeMap<>();
        List.of("in", "out", "dead", "g", "p").forEach(name -> all.put(name, document(name, "")));
        all.put(changed, document(changed, fields));
        return Schemas.of(all.values().toArray(String[]::new));
    }

    private static String warnings(MetadataState state, ChangeSet changes, Backlog backlog) {
        var plan = Planner.plan(state, changes);
        return String.join(
                "\n",
                new Consequences(state, plan, _ -> backlog)
                        .warnings(plan.changes().getFirst().ref()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    in  | '' | retention: {time: 1h, unfinished: delete} | /g has 7 unfinished and at least 3 delayed
                    in  | '' | retention: {time: 1h, unfinished: delete} | /p loses the deleted events
                    in  | '' | retention: {size: 1GiB} | /g has 7 unfinished and at least 3 delayed
                    in  | '' | retention: {compact: true} | /g gets ordering: key
                    in  | '' | retention: {size: 1GiB} | /p loses the deleted events
                    out | '' | retention: {time: 1h} | delay an output beyond
                    out | '' | maxRecordSize: 1KiB | outputs exceed the new size
                    ids | type: OutTable | type: Standard | its ids are forgotten
                    g   | '' | ordering: key | does not cover messages that the group has reached
                    g   | ordering: key | '' | the order of keys ends
                    g   | ordering: key | ordering: key, onFailure: skip | no longer holds its key
                    g   | maxInFlight: 1 | '' | the strict order ends
                    g   | openTransactions: wait | '' | may pass the records of open transactions
                    g   | '' | deadLetter: none | rejected messages are dropped
                    g   | deadLetter: dead | '' | failing messages come again without end
                    g   | '' | maxDeliveries: 2 | with 2 attempts become dead letters
                    g   | deadLetter: none | deadLetter: none, maxDeliveries: 2 | with 2 attempts are dropped
                    g   | deadLetter: dead | deadLetter: dead, maxDeliveries: 2 | with 2 attempts become dead letters
                    g   | start: first | start: latest | use hadron group seek
                    p   | '' | ordering: key | does not cover open instances
                    p   | '' | history: 1 | cannot be rerun
                    p   | start: first | start: latest | start does not move
                    p   | '' | triggers: [a.b] | events that wait in the stream
                    p   | '' | stages: [{name: a}] | 5 open instances will keep the old definition of the stage a
                    p   | '' | stages: [{name: b}] | 5 open instances will still need workers for the removed stage a
                    p   | '' | stages: [{name: b}] | 7 open instances will end without the new stage b
                    """)
    void aChangeNamesWhatItBreaks(String name, String before, String after, String warning) {
        assertThat(warnings(schema(name, before), Schemas.changes(document(name, after)), BUSY))
                .contains(warning);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    g | deadLetter: out
                    g | deadLetter: none
                    g | ''
                    p | deadLetter: out
                    p | ''
                    """)
    void leavingADeadLetterStreamIsALoss(String name, String after) {
        MetadataState state = schema(name, "deadLetter: dead");
        var plan = Planner.plan(state, Schemas.changes(document(name, after)));
        var consequences = new Consequences(state, plan, _ -> BUSY);

        assertThat(consequences.problems())
                .singleElement()
                .asString()
                .contains("earlier dead letters stay on dead", "--allow-data-loss");
        assertThat(consequences.losses(plan.changes().getFirst())).hasSize(1);
    }

    private static List<String> warningsOfLoop(boolean latest, String from, String to) {
        String loop =
                """
                cancelOn: [sub.ended, 'user.>'], triggers: [new], stages: [
                  {name: open, outputs: [{name: id}]},
                  {name: a, after: [open], outputs: [{name: o, stream: out}]},
                  {name: b, after: [a], outputs: [{name: again, optional: true}],
                   repeat: {with: again, from: a, max: 9, latest: %s}}]\
                """
                        .formatted(latest)
                        .replace("\n", "");
        assertThat(loop).containsPattern(from);
        return warnings(
                        schema("p", loop),
                        Schemas.changes(document("p", loop.replaceAll(from, to))),
                        LOOPING)
                .lines()
                .filter(line -> line.contains("open"))
                .toList();
    }

    @Test
    void aLoopThatMovesLosesARemovedTypeOfCancellation() {
        assertThat(warningsOfLoop(true, "sub.ended", "sub.stopped"))
                .containsExactly(
                        "7 open instances will no longer be cancelled by sub.ended once repeat.latest moves them; keep it in cancelOn while any sender uses it");
        assertThat(warningsOfLoop(true, "sub.ended", "'sub.*'")).isEmpty();
        assertThat(warningsOfLoop(true, "user.>", "user.*"))
                .singleElement()
                .asString()
                .contains("by user.>");
        assertThat(warningsOfLoop(false, "sub.ended", "sub.stopped")).isEmpty();
    }

    @Test
    void aLoopThatMovesNeedsWorkersForBothNamesOfAStage() {
        assertThat(warningsOfLoop(true, "\\ba\\b", "c"))
                .containsExactly(
                        "5 open instances will still need workers for the removed stage a until repeat.latest moves them",
                        "6 open instances will keep the old definition of the stage b until repeat.latest moves them",
                        "7 open instances will need workers for the new stage c once repeat.latest moves them");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name: b  | name: c   | ends the loop of b
                    again    | more      | changes its 'with'
                    from: a  | from: b   | moves a stage out of it
                    open     | begin     | lacks the stage open
                    name: id | name: key | changes the outputs of the stage open
                    """)
    void aLoopThatCannotMoveIsNotPromisedAMove(String from, String to, String reason) {
        List<String> warnings = warningsOfLoop(true, from, to);
        assertThat(warnings.getFirst())
                .startsWith("6 open instances will not be moved by repeat.latest of b, because")
                .contains(reason);
        assertThat(warnings).noneMatch(warning -> warning.contains("repeat.latest moves"));
        assertThat(warningsOfLoop(false, from, to))
                .noneMatch(warning -> warning.contains("repeat.latest"));
    }

    @Test
    void aLoopThatMovesIsParkedWithoutANewOutput() {
        assertThat(warningsOfLoop(true, "stream: out}", "stream: out}, {name: more, stream: out}"))
                .contains(
                        "5 open instances will keep the old definition of the stage a until repeat.latest moves them",
                        "new instances, and open ones that repeat.latest moves, will be parked at a while a worker leaves out the output more; deploy workers that follow the task's outputs first");
    }

    @ParameterizedTest
    @CsvSource({
        "out, partitions: 2",
        "in, retention: {time: 1h}",
        "out, maxRecordSize: 2MiB",
        "g, maxInFlight: 5",
        "p, maxParallel: 5"
    })
    void aHarmlessChangeHasNoWarning(String name, String after) {
        assertThat(warnings(schema(name, ""), Schemas.changes(document(name, after)), BUSY))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    in | retention: {time: 1h} | retention also deletes unfinished messages
                    in | partitions: 2         | /g is paused, but runs on the new partitions
                    g  | maxDeliveries: 3      | maxDeliveries has no effect without deadLetter
                    """)
    void aWarningEndsWithItsCauseAtTheLevelOfSafeDefaults(String name, String after, String text) {
        Backlog paused =
                new Backlog(true, true, 7, 0, 0, Map.of(), Map.of(), 0, 0, Map.of(), OpenWork.NONE);
        String[] stored = {document("in", ""), document("g", "")};
        ChangeSet change = Schemas.changes(document(name, after));

        assertThat(warnings(Schemas.atLevel(FeatureLevel.HANDLERS, stored), change, paused))
                .contains(text);
        assertThat(warnings(Schemas.of(stored), change, paused)).doesNotContain(text);
    }

    private static String deletion(String ref, Backlog backlog) {
        return warnings(
                schema("in", ""),
                ChangeSet.deletion("", List.of(ObjectRef.parse(ref)), ChangeSet.Options.NONE),
                backlog);
    }

    @Test
    void aDeletionCountsWhatItDrops() {
        assertThat(deletion("Group/default/g", BUSY))
                .contains("3 delayed", "7 unfinished", "2 acks in open transactions");
        assertThat(deletion("Pipeline/default/p", BUSY)).startsWith("7 open instances");
        assertThat(
                        deletion(
                                "Pipeline/default/p",
                                new Backlog(
                                        false,
                                        false,
                                        0,
                                        0,
                                        0,
                                        Map.of(),
                                        Map.of(),
                                        0,
                                        0,
                                        Map.of(),
                                        OpenWork.NONE)))
                .contains("not all partitions answer");
    }

    @ParameterizedTest
    @CsvSource({
        "in, write their outputs twice",
        "in, hadron pipeline resume default/",
        "in, cancelled delays",
        "in, dead letters may be written twice",
        "out, does not write lost outputs again",
        "ids, ids of lost records"
    })
    void aRecoveryNamesWhatItBreaks(String stream, String loss) {
        MetadataState state = schema("ids", "type: OutTable");
        var partition =
                state.controlGroup(
                        ControlGroupKind.SPC, state.stream(QualifiedName.parse(stream)).id(), 0);
        assertThat(RecoveryLosses.of(state, partition, new NodeId(1)))
                .anyMatch(line -> line.contains(loss));
    }
}
