package io.hadron.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResumptionTest {
    private static final long EIGHT_DAYS = Duration.ofDays(8).toMillis();

    private final PartitionMachine machine = new PartitionMachine(PartitionLimits.DEFAULT);
    private long end;
    private long nowMs;

    @BeforeEach
    void forgetAProducer() {
        machine.noteNextProducerId(100);
        machine.startServing(0, nowMs);
        assertThat(stores(200, 0, Resumption.FIRST_TRY)).isTrue();
        nowMs = EIGHT_DAYS;
        assertThat(machine.expireProducers(nowMs, 10)).isOne();
    }

    private boolean stores(long producer, int sequence, Resumption resumption) {
        BatchInfo batch = BatchInfo.idempotent(1, 100, nowMs, producer, 0, sequence);
        AppendOutcome outcome = machine.admit(batch, end, nowMs);
        if (outcome instanceof AppendOutcome.NotAppended no
                && no.reason() == AppendRefusal.UNKNOWN_PRODUCER) {
            outcome = machine.admitResumed(batch, resumption, 2, end, nowMs);
        }
        boolean appended = outcome instanceof AppendOutcome.Appended;
        if (appended) {
            machine.committed(++end, nowMs);
        }
        return appended;
    }

    @Test
    void aProducerGoesOnAfterEightIdleDays() {
        assertThat(stores(200, 1, Resumption.NEVER)).isFalse();
        assertThat(stores(200, 2, Resumption.BEHIND_REFUSED)).isFalse();
        assertThat(stores(200, 1, Resumption.FIRST_TRY)).isTrue();
        assertThat(stores(200, 1, Resumption.FIRST_TRY)).as("a repeat").isFalse();
        assertThat(stores(200, 2, Resumption.FIRST_TRY)).isTrue();
    }

    @Test
    void aYoungerProducerCannotHaveBeenForgotten() {
        assertThat(stores(201, 1, Resumption.REPEATED)).isFalse();
    }

    @Test
    void aRestartedLeaderTakesOnlyARepeatedBatch() {
        machine.stopServing();
        machine.restore(List.of(), end, nowMs);
        machine.noteNextProducerId(300);
        machine.startServing(end, nowMs);

        assertThat(stores(250, 7, Resumption.FIRST_TRY)).isFalse();
        assertThat(stores(250, 7, Resumption.REPEATED)).isTrue();
    }
}
