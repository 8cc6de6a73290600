package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Json;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkflowBackupTest {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final ObjectRef PIPELINE = new ObjectRef("Pipeline", "default", "p");
    private static final String DOCUMENT =
            """
            kind: Pipeline
            metadata: {name: p}
            spec:
              input: orders
              triggers: [created]
              unique: key
              stages:
                - {name: approval, await: {types: [approved], timeout: 2d}}
                - name: charge
                  dependencies: [approval.event]
                  outputs: [{name: items, many: true, optional: true}]
                - {name: pick, each: charge.items}
                - {name: refund, onFailure: [pick]}
            """;

    private final LocalHadron hadron = LocalHadron.startSecured().patience(WAIT);
    private final HadronClient client = hadron.connectAs("admin");

    @AfterEach
    void stop() {
        client.close();
        hadron.close();
    }

    private void publish(String type, String key, String value) {
        hadron.publish("orders", Event.ofType(type, value).key(key));
    }

    private void awaitInstances(String... expected) {
        await().atMost(WAIT)
                .untilAsserted(() ->
                        assertThat(client.admin().pipelines().instances("p", InstanceFilter.ALL))
                                .extracting(
                                        instance -> instance.event().key() + " " + instance.state())
                                .containsExactlyInAnyOrder(expected));
    }

    @Test
    void aRestoredInstanceGetsTheApprovalThatItHadRead() throws InterruptedException {
        BackupRig rig = new BackupRig(client, "orders", "");
        hadron.applyYaml(DOCUMENT);
        publish("created", "a", "");
        publish("approved", "b", "before its order");
        publish("created", "b", "");
        publish("created", "a", "a duplicate");
        publish("approved", "a", "before the backup");
        awaitInstances("a RUNNING", "b WAITING");
        String saved = rig.admin().describe(PIPELINE).object().yaml();

        rig.point();
        rig.admin().delete(List.of(PIPELINE, rig.ref()), true);
        var report =
                Restore.run(
                        rig,
                        rig.store,
                        new RestoreOptions(null, List.of("default/orders"), null, null, false));
        assertThat(Json.compact(report)).contains("\"instances\":2").doesNotContain("has no saved");

        assertThat(rig.admin().describe(PIPELINE).object().yaml()).isEqualTo(saved);
        rig.admin().pipelines().resume("p");
        List<String> approvals = new CopyOnWriteArrayList<>();
        try (var _ =
                hadron.stage("p", "charge")
                        .handle(task -> {
                            approvals.add(task.input("approval.event").valueText());
                            return StageOutcome.done();
                        })) {
            awaitInstances("a DONE", "b WAITING");
            publish("approved", "b", "after the restore");
            awaitInstances("a DONE", "b DONE");
        }
        assertThat(approvals).containsExactly("before the backup", "after the restore");
    }

    @Test
    void aWaitWhoseTimeHasPassedParksUnlessItsEventIsPublishedAgain() throws InterruptedException {
        BackupRig rig = new BackupRig(client, "orders", "");
        hadron.applyYaml(DOCUMENT.replace("onFailure: [pick]", "onFailure: [approval, pick]"));
        publish("created", "a", "");
        publish("created", "b", "");
        awaitInstances("a WAITING", "b WAITING");
        rig.point();
        rig.admin().delete(List.of(PIPELINE, rig.ref()), true);
        hadron.advance(Duration.ofDays(3));

        Restore.run(
                rig,
                rig.store,
                new RestoreOptions(null, List.of("default/orders"), null, null, false));

        assertThat(rig.said).anyMatch(line -> line.contains("hadron pipeline resume default/p"));
        await().atMost(WAIT).until(() -> awaitsResume(rig));
        publish("approved", "a", "again");
        rig.admin().pipelines().resume("p");
        awaitInstances("a RUNNING", "b PARKED");
        assertThat(awaitsResume(rig)).isFalse();
    }

    private static boolean awaitsResume(BackupRig rig) {
        return new Findings()
                .check(rig, "default", false).json().stream()
                        .anyMatch(finding -> finding.kind() == Finding.Kind.AWAITS_RESUME);
    }
}
