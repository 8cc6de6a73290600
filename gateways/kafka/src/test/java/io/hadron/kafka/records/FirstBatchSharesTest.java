package io.hadron.kafka.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.share.Team;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FirstBatchSharesTest {
    @Test
    @DisplayName("Kafka's failed first batches")
    void aTeamDisplacesOnlyItsOwnProducers() {
        FirstBatches batches = new FirstBatches();
        batches.failed(key("shop", 0), 0);
        for (int producer = 1; producer <= 10_000; producer++) {
            batches.failed(key("lab", producer), 0);
        }

        assertThat(batches.isMissing(key("shop", 0))).isTrue();
        assertThat(batches.isMissing(key("lab", 1))).isFalse();
        assertThat(batches.isMissing(key("lab", 2))).isTrue();
    }

    private static FirstBatches.Key key(String role, long producer) {
        return new FirstBatches.Key(new Team("role " + role), producer, 0, 0, 0);
    }
}
