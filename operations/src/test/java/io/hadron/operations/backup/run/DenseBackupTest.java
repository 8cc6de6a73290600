package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Transaction;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restored dense stream has the saved offsets and record ids, and goes on without a gap. */
@Tag("slow")
class DenseBackupTest {
    private static final LocalHadron HADRON = LocalHadron.start().patience(Duration.ofMinutes(1));

    private static final HadronClient CLIENT = HadronClient.builder(HADRON.url()).connect();

    @AfterAll
    static void stop() {
        CLIENT.close();
        HADRON.close();
    }

    private static List<String> records(BackupRig rig) {
        return HADRON.outputs(rig.name).stream()
                .map(each -> each.recordId() + " " + each.keyText())
                .toList();
    }

    private static Event event(String key) {
        return Event.ofType("noted", "{}").key(key).id(key);
    }

    /** Deletes the stream, and restores its newest point. */
    private static void restore(BackupRig rig) {
        rig.admin().delete(List.of(rig.ref()), true);
        Restore.run(rig, rig.store, new RestoreOptions(null, rig.plan.streams(), null, null, true));
    }

    @ParameterizedTest
    @CsvSource({
        "whole, Standard, 0",
        "trimmed, Standard, 3",
        "emptied, Standard, 6",
        "table, OutTable, 3"
    })
    void recordIdsOutliveRestoresAndNeverComeAgain(String name, String type, int first)
            throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, name, "offsets: dense, type: " + type);
        for (int offset = 0; offset < 6; offset += 2) {
            rig.point();
            rig.publish(event("lost"));
            String lost = records(rig).getLast().replace("lost", "");
            restore(rig);
            assertThat(rig.publish(event("a" + offset))).isEqualTo(offset);
            assertThat(records(rig).getLast()).doesNotStartWith(lost);
            rig.point();
            rig.publish(event("b" + offset));
        }
        rig.admin().trim(name, 0, first);
        List<String> saved = records(rig);
        rig.point();

        restore(rig);

        assertThat(records(rig)).hasSize(6 - first).isEqualTo(saved);
        assertThat(rig.publish(event("next"))).isEqualTo(6);
        assertThat(rig.said).noneMatch(text -> text.contains("anew"));
    }

    @Test
    void aTransactionThatWasOpenAtOffsetZeroReachesTheNextPoint() throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, "open", "offsets: dense");
        try (Transaction open = rig.client.begin(Duration.ofMinutes(5))) {
            assertThat(open.publish(rig.name, event("late")).offset()).isZero();
            rig.publish("a");
            assertThat(rig.keys(rig.point())).containsExactly("a");
            open.commit();
        }
        List<String> saved = records(rig);
        rig.point();

        restore(rig);

        assertThat(records(rig)).hasSize(2).isEqualTo(saved);
    }
}
