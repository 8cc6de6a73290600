package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.BackupCalls;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.server.fixture.InProcessCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LeaderlessBackupTest {
    private static final List<String> LONE = List.of("default/lone");

    @Test
    void aStreamOnAStoppedNodeIsNamedAndTheNextPointHasItAgain() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(3)) {
            BackupRig rig = new BackupRig(cluster.client(), "orders", "replicas: 3");
            rig.plan = new BackupPlan(List.of(), Duration.ofDays(7), null);
            rig.publish("order");
            new BackupRig(cluster.client(), "lone", "replicas: 1").publish("alone");
            BackupCalls calls = ClientTools.of(rig.admin()).backups();
            BackupSurvey survey = calls.survey(LONE, false);
            String host = survey.leader(survey.streams().getFirst().groups().getFirst()).node();
            int node = Integer.parseInt(host);

            cluster.stop(node);
            InProcessCluster.until(
                    () -> calls.surveyForCheck(LONE).leaderless().contains("default/lone/0"));
            try (HadronClient hasty =
                    cluster.builder().requestTimeout(Duration.ofSeconds(15)).connect()) {
                rig.client = hasty;
                Manifest point = rig.point();
                assertThat(point.coverage().shortfalls())
                        .containsExactly(
                                "the unavailable stream default/lone (default/lone/0 has no leader)");
                assertThat(point.coverage().lackedParts())
                        .as("whose last chain must stay")
                        .containsExactly("the unavailable stream default/lone");
                assertThat(rig.keys(point)).containsExactly("order");
            }

            cluster.restart(node);
            rig.client = cluster.client();
            Manifest whole = rig.point();
            assertThat(whole.coverage().shortfalls()).isEmpty();
            assertThat(rig.keys(whole)).containsExactlyInAnyOrder("order", "alone");
        }
    }
}
