package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Parts of a point with calls. Two points stand for a caller and a child that were cut at different
 * moments.
 */
@Tag("slow")
class CallBackupTest extends TwoSites {
    private static final String CHILD =
            """
            {kind: Stream, metadata: {name: parcels}}
            ---
            {kind: Pipeline, metadata: {name: c}, spec: {input: parcels, unique: key, stages: [{name: print}]}}
            """;
    private static final String PARENT =
            """
            {kind: Stream, metadata: {name: outcomes}}
            ---
            {kind: Pipeline, metadata: {name: p},
             spec: {input: orders, events: {stream: outcomes}, stages: [{name: deliver, call: c}]}}
            """;

    private final List<String> keys = new CopyOnWriteArrayList<>();

    CallBackupTest() {
        old.applyYaml(CHILD + "---\n" + PARENT);
    }

    private void call() {
        source.publish("a");
        awaitWaiting(old, 1);
        await().atMost(WAIT).until(() -> children(old) == 1);
    }

    private static long children(LocalHadron site) {
        return site.admin().pipelines().describe("c").instances().started();
    }

    /** Works until the parent has ended. */
    private void print(LocalHadron site) {
        try (var _ =
                site.stage("c", "print")
                        .handle(task -> {
                            keys.add(task.idempotencyKey());
                            return StageOutcome.done();
                        })) {
            await().atMost(WAIT)
                    .untilAsserted(() ->
                            assertThat(site.outputs("outcomes"))
                                    .map(Message::type)
                                    .containsExactly("p.done"));
        }
    }

    private RestoreResult restore(Manifest point, String stream) {
        RestoreResult result =
                restore(
                        new RestoreOptions(
                                point.time(), List.of("default/" + stream), null, null, false));
        resumeAll();
        return result;
    }

    private void replaceParent(Manifest point) {
        fresh.admin()
                .delete(
                        List.of(ref("Pipeline", "p"), source.ref(), ref("Stream", "outcomes")),
                        true);
        restore(point, "orders");
    }

    @Test
    void aStreamBringsItsCalleesItsCallersAndTheirEvents() throws Exception {
        call();
        saveOnlyOrders();
        Manifest point = source.point();
        assertThat(source.contents(point).streams())
                .map(SavedStream::name)
                .containsExactlyInAnyOrder("default/orders", "default/parcels", "default/outcomes");

        fresh.applyYaml("{kind: Stream, metadata: {name: parcels}}");
        assertThatThrownBy(() -> restore(point, "orders"))
                .hasMessageContaining(
                        "calls Pipeline/default/c, which cannot be restored: its input Stream/default/parcels exists");
        fresh.admin().delete(List.of(ref("Stream", "parcels")), true);

        assertThat(restore(point, "parcels").restored().instances()).isEqualTo(2);
        print(fresh);
        assertThat(children(fresh)).isOne();
    }

    @Test
    void theTimeoutOfACallerLeavesAChildWithAMissedWaitToTheOperator() throws Exception {
        old.applyYaml(
                CHILD.replace("unique: key", "triggers: [never]")
                                .replace("print", "approval, await: {types: [ok], timeout: 1h}")
                        + "---\n"
                        + PARENT.replace("input: orders", "input: orders, timeout: 1d"));
        call();
        fresh.advance(Duration.ofHours(2));
        restore(source.point(), "orders");
        PipelineAdmin pipelines = fresh.admin().pipelines();
        await().atMost(WAIT).until(() -> pipelines.describe("c").instances().parked() == 1);
        String caller = pipelines.instances("p", InstanceFilter.ALL).getFirst().id();

        fresh.advance(Duration.ofDays(1));

        await().atMost(WAIT)
                .untilAsserted(() ->
                        assertThat(pipelines.instance("p", caller).timeline())
                                .anyMatch(step -> step.kind().equals("IGNORED")));
        assertThat(pipelines.instance("p", caller).state()).isEqualTo("WAITING");
        assertThat(pipelines.describe("c").instances().parked()).isOne();
    }

    @Test
    void aLostChildStartsAgainWithItsKeys() throws Exception {
        Manifest before = source.point();
        call();
        Manifest called = source.point();
        print(old);

        restore(before, "orders");
        replaceParent(called);
        print(fresh);

        assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
    }

    @Test
    void aRepeatedCallFindsItsChildAtAnotherRevision() throws Exception {
        // The source calls at revision 3. A restored pipeline has revision 2.
        for (int history : List.of(7, 8)) {
            old.applyYaml(PARENT.replace("input: orders", "input: orders, history: " + history));
        }
        old.admin().pipelines().pause("p");
        source.publish("a");
        Manifest unread = source.point();
        old.admin().pipelines().resume("p");
        awaitWaiting(old, 1);
        await().atMost(WAIT).until(() -> children(old) == 1);

        // While its caller's input is taken, the child comes alone.
        fresh.applyYaml("{kind: Stream, metadata: {name: orders}}");
        assertThat(restore(source.point(), "parcels").restored().instances()).isOne();
        fresh.admin().delete(List.of(source.ref()), true);
        restore(unread, "orders");
        awaitWaiting(fresh, 1);
        print(fresh);

        assertThat(children(fresh)).isOne();
    }

    @Test
    void theCalleeOfAnEarlierRevisionIsNamedIfItIsMissing() throws Exception {
        call();
        old.applyYaml(PARENT.replace("deliver, call: c", "send"));
        Manifest whole = source.point();
        saveOnlyOrders();
        Manifest part = source.point();

        assertThat(part.coverage().missing())
                .anyMatch(text -> text.contains("add --stream default/parcels"));
        assertThatThrownBy(() -> restore(part, "orders"))
                .hasMessageContaining("the point lacks its input Stream/default/parcels");
        restore(whole, "orders");
        print(fresh);
    }
}
