package io.hadron.operations.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.objectstore.DirectoryStore;
import io.hadron.operations.backup.format.MemoryStore;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.testkit.LocalHadron;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restores the stored backup of format 2. Its three orders are charged, and their records are
 * trimmed. One waits, one is approved, and one is cancelled with compensation. A later revision has
 * renamed the stage {@code ship}.
 */
class FormatTwoTest {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final RestoreOptions ALL =
            new RestoreOptions(null, List.of(), null, null, false, false, true, false, false);

    /** The key that the saved cluster gave to the shipment of the approved order. */
    private static final String SHIP_KEY = "shop/fulfil@2924125226880781680/0/2/ship";

    private final LocalHadron hadron = LocalHadron.startSecured().patience(WAIT);
    private final HadronClient client = hadron.connectAs("admin");
    private final Admin admin = hadron.admin();
    private final Mortal call = new Mortal(client, Integer.MAX_VALUE);
    private final MemoryStore store =
            MemoryStore.copyOf(new DirectoryStore(Path.of("src/test/resources/backup-format-2")));

    @AfterEach
    void stop() {
        client.close();
        hadron.close();
    }

    private StageTask next(String stage) throws Exception {
        CompletableFuture<StageTask> first = new CompletableFuture<>();
        try (var _ =
                hadron.stage("shop/fulfil", stage)
                        .handle(task -> {
                            first.complete(task);
                            return StageOutcome.done();
                        })) {
            return first.get(1, TimeUnit.MINUTES);
        }
    }

    private void assertOrdersGoOn() throws Exception {
        await().atMost(WAIT).until(() -> admin.pipelines().describe("shop/fulfil").paused());
        admin.pipelines().resume("shop/fulfil");
        assertThat(next("ship").idempotencyKey()).isEqualTo(SHIP_KEY);
        assertThat(next("refund").input("charge.paid").valueText()).isEqualTo("cancelled");
        hadron.publish("shop/orders", Event.ofType("approved", "").key("waiting"));
        assertThat(next("ship").root().valueText()).isEqualTo("waiting");
        await().atMost(WAIT)
                .until(() -> admin.pipelines().describe("shop/fulfil").instances().open() == 0);
        assertThat(hadron.outputs("shop/payments")).hasSize(3);
    }

    private List<ObjectRef> objects() {
        return admin.get("Stream,Pipeline,Schedule,Connector", "shop", "").stream()
                .map(ObjectInfo::ref)
                .toList();
    }

    @Test
    void everyVersionRestoresFormatTwo() throws Exception {
        hadron.advance(Duration.ofDays(400));
        RestoreResult report = Restore.run(call, store, ALL);

        assertOrdersGoOn();
        assertThat(report.revived()).containsExactly("User/clerk", "Token/till");
        admin.access().login("clerk", "a long enough password");
        List.of("first", "second", "new")
                .forEach(id -> hadron.publish("shop/table", Event.record("k", id).id(id)));
        assertThat(hadron.outputs("shop/table"))
                .extracting(Message::valueText)
                .containsExactly("new");
        assertThat(call.said())
                .anyMatch(line -> line.contains("Schedule/shop/daily is paused"))
                .noneMatch(line -> line.contains("afresh"));
    }

    @Test
    @Tag("slow")
    void damageAnywhereInTheLastPointIsRefusedBeforeAnyChange() {
        damageEvery(305);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void damageAtManyPlacesIsRefusedBeforeAnyChange() {
        damageEvery(61);
    }

    private void damageEvery(int bytes) {
        String file =
                store.files.keySet().stream()
                        .filter(name -> name.contains("/0000000002-"))
                        .findAny()
                        .orElseThrow();
        for (int at = 0; at < store.bytes(file).length; at += bytes) {
            MemoryStore bad = MemoryStore.copyOf(store);
            bad.bytes(file)[at] ^= 1;
            assertThat(Inspection.verify(bad, null, _ -> {}).failure()).hasMessageContaining(file);
            assertThatThrownBy(() -> Restore.run(call, bad, ALL)).hasMessageContaining(file);
        }
        assertThat(admin.get("", "shop", "")).isEmpty();
    }

    @Test
    @Tag("slow")
    void aKilledRestoreIsResumedOrGivenUp() throws Exception {
        killAtEachStep(false);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void aKilledRestoreIsBothResumedAndGivenUpAtEachStep() throws Exception {
        killAtEachStep(true);
    }

    /** Unless both ways are asked for, the steps take turns to be resumed and given up. */
    private void killAtEachStep(boolean bothWays) throws Exception {
        long mostGivenUp = 0;
        for (int uses = 0; isKilled(uses); uses++) {
            if (new ClusterObjects(admin, "").view(Draft.stream("shop/orders")).isMirror()) {
                long open = admin.pipelines().describe("shop/fulfil").instances().open();
                if (bothWays || uses % 2 == 0 || open > mostGivenUp) {
                    mostGivenUp = Math.max(mostGivenUp, open);
                    GivingUp.run(call, store, ALL);
                    assertThat(objects()).isEmpty();
                }
                if (bothWays) {
                    assertThat(isKilled(uses)).isTrue();
                }
            }
            if (!objects().isEmpty()) {
                Restore.run(call, store, ALL);
                assertOrdersGoOn();
                admin.delete(objects(), true);
            }
        }
        assertThat(mostGivenUp).isEqualTo(3);
    }

    private boolean isKilled(int uses) {
        try {
            Restore.run(new Mortal(client, uses), store, ALL);
            return false;
        } catch (IllegalStateException e) {
            assertThat(e).hasMessage("killed");
            return true;
        }
    }
}
