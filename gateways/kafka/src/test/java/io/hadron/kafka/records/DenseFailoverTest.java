package io.hadron.kafka.records;

import static io.hadron.kafka.records.RawTopic.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DenseFailoverTest extends RecordFailoverTest {
    @Override
    String offsets() {
        return "dense";
    }

    @Test
    void aDeletionTakesNoOffsetWhileAReplicaIsAway() {
        int away = stopLeader();
        try {
            long start = appendAndDeleteFirst("a", "b");
            assertThat(offsetAt(LATEST)).isEqualTo(start + 1);
        } finally {
            TestCluster.three().restart(away);
        }
    }
}
