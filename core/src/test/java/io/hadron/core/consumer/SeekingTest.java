package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeekingTest {
    private static final ObjectId GROUP = new ObjectId(3);
    private static final long NOW = 1_000;
    private static final long DUE = 60_000;

    private final ConsumerMachine machine = ConsumerMachine.create();
    private final ConsumerMachine follower = ConsumerMachine.create();

    private void log(ConsumerStep step) {
        follower.replay(ByteBuffer.wrap(machine.encode(step.entries())));
        machine.checkInvariants();
        assertThat(follower.peekSnapshot()).isEqualTo(machine.peekSnapshot());
    }

    @Test
    void delaysAndCancellationsOutliveSeeksInBothDirections() {
        log(machine.lead(1, 0, 50_000, NOW));
        var settings = new GroupSettings(10, 3, Backoff.DEFAULT, null, 0, 100, null);
        log(machine.step(new ConsumerInput.GroupConfigured(GROUP, 1, settings, 0), NOW));
        log(machine.step(new ConsumerInput.CancelDelayed(GROUP, 2, 0), NOW));
        log(machine.step(new ConsumerInput.CancelDelayed(GROUP, 45_000, 0), NOW));
        List<ScreenedRecord> ahead =
                LongStream.range(0, 20_000)
                        .mapToObj(i -> new ScreenedRecord(2 * i, ScreenedRecord.NO_LANE, DUE))
                        .toList();

        log(machine.step(new ConsumerInput.Seek(GROUP, 40_000, true, ahead), NOW));
        assertThat(machine.report(GROUP).head()).isEqualTo(40_000);
        assertThat(machine.report(GROUP).delayedCount()).isEqualTo(19_999);

        log(machine.step(new ConsumerInput.Seek(GROUP, 6, true, List.of()), NOW));
        assertThat(machine.report(GROUP).delayed(0, 10))
                .extracting(ScreenedRecord::offset)
                .containsExactly(0L, 4L);
        assertThat(machine.report(GROUP).isCancelled(45_000)).isTrue();

        log(machine.step(new ConsumerInput.TimePassed(), DUE));
        assertThat(machine.report(GROUP).before(6)).isEqualTo(new GroupReport.Before(2, 0, 0));
    }
}
