package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Problem;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Changes and deletions that meet the open instances of any revision. */
class OpenInstancesTest extends LocalTest {
    private static final String ORDER =
            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, triggers: [go], stages: [{name: w, await: {types: [ok]}}, {name: pay, after: [w], call: c}, {name: ship, dependencies: [pay.o]}]}}";
    private static final String PLAIN =
            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, triggers: [go], stages: [{name: z}]}}";
    private static final String PAYMENT =
            "{kind: Pipeline, metadata: {name: c}, spec: {input: out, triggers: [never], returns: [charge.o], stages: [{name: charge, outputs: [{name: o}]}]}}";

    private static String together(String... documents) {
        return String.join("\n---\n", documents);
    }

    private String send(String type) {
        String id = "0/" + hadron.publish("in", Event.ofType(type, "{}").key("k")).offset();
        hadron.settle();
        return id;
    }

    private String waitingOrder() {
        hadron.applyYaml(together(ORDER, PAYMENT));
        return send("go");
    }

    private List<Problem> problems(String... documents) {
        return hadron.admin().plan(ChangeSet.of("f", together(documents))).problems();
    }

    private void assertInUse(String reason, String... documents) {
        assertThat(problems(documents))
                .singleElement()
                .asString()
                .contains("[IN_USE]", "1 open instance of Pipeline/default/p", reason);
    }

    private void delete(String... pipelines) {
        hadron.admin()
                .delete(
                        Stream.of(pipelines)
                                .map(name -> new ObjectRef("Pipeline", "default", name))
                                .toList(),
                        true);
    }

    @Test
    void aResultIsRenamedByReturningBothNamesForAWhile() {
        String id = waitingOrder();
        String order = ORDER.replace("pay.o", "pay.receipt");
        String renamed = PAYMENT.replace("charge.o", "charge.receipt").replace(" o}", " receipt}");
        assertInUse("need its result o", order, renamed);

        hadron.applyYaml(
                together(
                        order,
                        PAYMENT.replace("charge.o", "charge.o, charge.receipt")
                                .replace(" o}", " o}, {name: receipt}")));
        assertInUse("need its result o", renamed);
        hadron.stage("c", "charge")
                .handle(_ -> output("paid").output("receipt", Event.record(null, "paid")));
        work("ship", _ -> StageOutcome.done());
        send("ok");

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(problems(renamed)).isEmpty();
    }

    @Test
    void anOlderRevisionKeepsWhatItNeedsUntilItsInstanceEnds() {
        String id = waitingOrder();
        hadron.applyYaml(PLAIN);
        String list = PAYMENT.replace(" o}", " o, many: true}");
        String optional = PAYMENT.replace(" o}", " o, optional: true}");
        String guess = PAYMENT.replace("stages: [", "stages: [{name: u, onFailure: [charge]}, ");
        String trigger = PLAIN.replace("[go]", "[go, ok]");
        String small =
                "{kind: Stream, metadata: {name: out}, spec: {partitions: 3, maxRecordSize: 1KiB}}";
        String compacted =
                "{kind: Stream, metadata: {name: in}, spec: {retention: {compact: true}}}";

        assertInUse("o as one record", list);
        assertInUse("o, which would become optional", optional);
        assertInUse("'undoes'", guess);
        assertInUse("ok, which would also start a new instance", trigger);
        assertInUse("for calls or answers", small);
        assertThat(problems(compacted))
                .map(Problem::message)
                .anyMatch(text -> text.contains("may still wait for its events"));
        assertFails(ErrorCode.IN_USE, () -> delete("c"));

        admin.cancel("p", id);
        hadron.settle();

        assertThat(problems(list, trigger, small)).isEmpty();
        assertThat(problems(compacted)).noneMatch(problem -> problem.code().equals("IN_USE"));
        delete("c");
    }

    @Test
    void aCallerStaysUntilItsChildrenHaveEnded() {
        String id = waitingOrder();
        send("ok");
        assertFails(ErrorCode.IN_USE, () -> delete("p"));
        assertThat(problems(PLAIN.replace("input: in", "input: letters")))
                .map(Problem::message)
                .anyMatch(text -> text.contains("1 open child in Pipeline/default/c"));

        admin.cancel("p", id);
        hadron.settle();
        delete("p");

        assertThat(admin.instances("c", InstanceFilter.ALL))
                .map(InstanceInfo::state)
                .containsExactly("CANCELLED");
    }

    @Test
    void aCallerMayGoTogetherWithItsChildren() {
        waitingOrder();
        send("ok");

        delete("p", "c");

        assertThat(admin.list("default")).isEmpty();
    }

    @Test
    void aPipelineStaysWhileItOwesACompensation() {
        pipeline(
                "triggers: [go], stages: [{name: charge, outputs: [{name: o}]}, {name: w, after: [charge], await: {types: [ok]}}, {name: refund, onFailure: [w], dependencies: [charge.o]}]");
        List<String> refunds = new CopyOnWriteArrayList<>();
        work("charge", _ -> output("30 EUR"));
        work(
                "refund",
                task -> {
                    refunds.add(task.input("charge.o").valueText());
                    return StageOutcome.done();
                });
        String id = send("go");
        assertFails(ErrorCode.IN_USE, () -> delete("p"));

        admin.cancel("p", id);
        assertThat(state(id)).isEqualTo("CANCELLED");
        delete("p");

        assertThat(refunds).containsExactly("30 EUR");
    }
}
