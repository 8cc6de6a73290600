package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** A secured broker with the stream {@code orders}, and an empty one for its restore. */
abstract class TwoSites {
    static final Duration WAIT = Duration.ofMinutes(1);
    static final RestoreOptions ALL = new RestoreOptions(null, List.of(), null, null, false);
    static final RestoreOptions ORDERS =
            new RestoreOptions(null, List.of("default/orders"), null, null, false);

    final LocalHadron old = LocalHadron.startSecured().patience(WAIT);
    final LocalHadron fresh = LocalHadron.startSecured().patience(WAIT);
    private final List<HadronClient> clients = new ArrayList<>();
    final BackupRig source = new BackupRig(connect(old, old.token("admin")), "orders", "");
    final BackupRig target = new BackupRig(connect(fresh, fresh.token("admin")), "own", "");

    TwoSites() {
        source.plan = new BackupPlan(List.of(), BackupPlan.FULL_EVERY, null);
    }

    @AfterEach
    void stop() {
        clients.forEach(HadronClient::close);
        fresh.close();
        old.close();
    }

    final HadronClient connect(LocalHadron site, String token) {
        clients.add(HadronClient.builder(site.url()).token(token).connect());
        return clients.getLast();
    }

    final void saveOnlyOrders() {
        source.plan = new BackupPlan(ORDERS.streams(), BackupPlan.FULL_EVERY, null);
    }

    final RestoreResult restore(RestoreOptions options) {
        return Restore.run(target, source.store, options);
    }

    /** Starts the pipelines, which a restore leaves paused. */
    final void resumeAll() {
        fresh.admin()
                .get("Pipeline", "default", "")
                .forEach(each -> fresh.admin().pipelines().resume(each.ref().name()));
    }

    static ObjectRef ref(String kind, String name) {
        return new ObjectRef(kind, "default", name);
    }

    static void awaitWaiting(LocalHadron site, long count) {
        await().atMost(WAIT)
                .untilAsserted(() -> {
                    PipelineInfo pipeline = site.admin().pipelines().describe("p");
                    assertThat(pipeline.instances().waiting()).isEqualTo(count);
                    assertThat(pipeline.unplaced()).isZero();
                });
    }
}
