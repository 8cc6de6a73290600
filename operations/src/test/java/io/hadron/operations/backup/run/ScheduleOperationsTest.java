package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.ScheduleAdmin;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.Json;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.schema.ScheduleOperations;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Schedules as an operator meets them: rights, status, findings, backups. */
class ScheduleOperationsTest {
    private static final LocalHadron HADRON =
            LocalHadron.startSecured().patience(Duration.ofMinutes(1));

    @AfterAll
    static void stop() {
        HADRON.close();
    }

    private static String hourly(String name) {
        return "{kind: Schedule, metadata: {name: %1$s}, spec: {cron: '@hourly', zone: Asia/Tokyo, stream: %1$s}}"
                .formatted(name);
    }

    private static ObjectRef ref(String name) {
        return new ObjectRef("Schedule", "default", name);
    }

    private static List<String> findings(BackupRig rig) {
        return new Findings()
                .check(rig, "default", false).json().stream()
                        .filter(finding -> finding.object().equals(ref(rig.name).toString()))
                        .map(finding -> finding.kind().toString())
                        .toList();
    }

    @Test
    void theAuthorMustBeAllowedToPublish() {
        HADRON.applyYaml(
                """
                {kind: Stream, metadata: {name: guarded}}
                ---
                {kind: Role, metadata: {name: m}, spec: {allow: [{namespace: default, manage: [guarded]}]}}
                ---
                {kind: Role, metadata: {name: p}, spec: {allow: [{namespace: default, publish: [guarded]}]}}
                """);
        for (String role : List.of("m", "p")) {
            try (HadronClient client = HADRON.connectAs(role)) {
                assertThatThrownBy(() -> client.admin().apply(ChangeSet.of("x", hourly("guarded"))))
                        .isInstanceOf(HadronException.Unauthorized.class);
            }
        }
        try (HadronClient both = HADRON.connectAs("m", "p");
                HadronClient publisher = HADRON.connectAs("p")) {
            both.admin().apply(ChangeSet.of("x", hourly("guarded")));
            assertThat(both.admin().get("Schedule", "", "")).hasSize(1);
            assertThat(publisher.admin().get("Schedule", "", "")).isEmpty();
            assertThat(both.admin().schedules().trigger("guarded").id()).startsWith("trigger-");
            assertThatThrownBy(() -> publisher.admin().schedules().pause("guarded"))
                    .isInstanceOf(HadronException.Unauthorized.class);
        }
        for (String role : List.of("m", "operator")) {
            try (HadronClient client = HADRON.connectAs(role)) {
                ScheduleAdmin schedules = client.admin().schedules();
                assertThat(schedules.pause("guarded")).isTrue();
                assertThat(schedules.resume("guarded")).isTrue();
                assertThatThrownBy(() -> schedules.trigger("guarded"))
                        .isInstanceOf(HadronException.Unauthorized.class);
            }
        }
    }

    @Test
    void aRestoredScheduleWaitsForItsResumeAndRepeatsNothing() throws InterruptedException {
        try (HadronClient client = HADRON.connectAs("admin")) {
            BackupRig rig = new BackupRig(client, "saved", "");
            HADRON.applyYaml(hourly("saved")).advance(Duration.ofHours(1));
            int saved = HADRON.outputs("saved").size();
            rig.point();
            rig.admin().delete(List.of(ref("saved"), rig.ref()), true);
            Restore.run(
                    rig,
                    rig.store,
                    new RestoreOptions(null, List.of("default/saved"), null, null, false));
            HADRON.advance(Duration.ofHours(1));

            assertThat(HADRON.outputs("saved")).hasSize(saved);
            assertThat(findings(rig)).containsExactly("awaits-resume");
            assertThat(rig.said)
                    .anyMatch(line -> line.contains("hadron schedule resume default/saved"));

            assertThat(rig.admin().schedules().resume("saved")).isTrue();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> HADRON.outputs("saved").size() > saved);
            List<String> ids = HADRON.outputs("saved").stream().map(Message::id).toList();
            assertThat(ids).hasSizeBetween(2, 3).doesNotHaveDuplicates();
            JsonNode described = Json.tree(ObjectOperations.describe(rig, ref("saved")));
            assertThat(described.path("labels")).isEmpty();
            assertThat(described.at("/status/last").asText()).isEqualTo(ids.getLast());
            assertThat(described.at("/status/nextLocal"))
                    .hasSize(5)
                    .allMatch(time -> time.asText().endsWith(":00:00+09:00"));
            assertThat(rig.said).noneMatch(line -> line.contains("starts afresh"));
        }
    }

    @Test
    void aRestoredScheduleKeepsItsPause() throws InterruptedException {
        try (HadronClient client = HADRON.connectAs("admin")) {
            BackupRig rig = new BackupRig(client, "resting", "");
            HADRON.applyYaml(hourly("resting"));
            assertThat(
                            Json.tree(ScheduleOperations.pause(rig, ref("resting")))
                                    .at("/status/state")
                                    .asText())
                    .isEqualTo("paused");
            int events = HADRON.outputs("resting").size();
            rig.point();
            rig.admin().delete(List.of(ref("resting"), rig.ref()), true);
            assertThatThrownBy(() -> rig.admin().schedules().resume("resting"))
                    .isInstanceOf(HadronException.NotFound.class);

            Restore.run(
                    rig,
                    rig.store,
                    new RestoreOptions(null, List.of("default/resting"), null, null, false));
            HADRON.advance(Duration.ofHours(2));

            assertThat(HADRON.outputs("resting")).hasSize(events);
            assertThat(rig.said)
                    .anyMatch(line -> line.contains("hadron schedule resume default/resting"));
            assertThat(findings(rig)).isEmpty();
            JsonNode status =
                    Json.tree(ObjectOperations.describe(rig, ref("resting"))).path("status");
            assertThat(status.path("paused").asBoolean()).isTrue();
            assertThat(status.path("next")).isEmpty();
            assertThat(Json.tree(ScheduleOperations.resume(rig, ref("resting"))).at("/status/next"))
                    .hasSize(5);
        }
    }

    @Test
    void aStreamThatTakesNoWritesGivesFindings() {
        try (HadronClient client = HADRON.connectAs("admin")) {
            BackupRig rig = new BackupRig(client, "held", "mirror: {restore: t}");
            HADRON.applyYaml(hourly("held").replace("@hourly", "* * * * *"))
                    .advance(Duration.ofMinutes(2));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> findings(rig).equals(List.of("stuck-schedule")));

            ClientTools.of(rig.admin())
                    .promotions()
                    .promote(List.of(rig.admin().describe(rig.ref()).object().id()));
            rig.admin().schedules().resume("held");
            HADRON.advance(Duration.ofSeconds(1));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> findings(rig).equals(List.of("skipped-times")));
            assertThat(HADRON.outputs("held").getFirst().valueText()).contains("skippedFrom");
            rig.admin().delete(List.of(ref("held")), false);
        }
    }
}
