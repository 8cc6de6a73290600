package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.OnFailure;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FollowingTest extends ScreeningDriver {
    private static GroupProgress progress(long head, long... bounds) {
        return new GroupProgress(head, OffsetRanges.ofBounds(bounds));
    }

    private void follow(String keys) {
        log(machine.lead(++term, 0, 0, now));
        configure(OnFailure.DEAD_LETTER, 100, 100);
        publish(keys);
    }

    private List<ConsumerEntry> install(GroupProgress progress) {
        return step(new ConsumerInput.InstallProgress(GROUP, progress)).entries();
    }

    @Test
    void everyKindOfWaitingIsUnfinished() {
        start(OnFailure.DEAD_LETTER, 100, 100);
        undecided.add(7L);
        publish("abbCdefg");
        push();
        ack(0);
        ack(5);
        step(new ConsumerInput.LockMessages(GROUP, 77, out.get(4L), OffsetRanges.single(4)));
        nack(6);
        publish("hI");
        step(new ConsumerInput.CancelDelayed(GROUP, 9, 0));

        assertThat(
                        LongStream.of(1, 2, 3, 4, 6, 7)
                                .mapToObj(at ->
                                        machine.explain(GROUP, at).getClass().getSimpleName()))
                .containsExactly(
                        "InFlight",
                        "BehindKey",
                        "Delayed",
                        "LockedBy",
                        "DeadLettering",
                        "Undecided");
        assertThat(machine.progress(GROUP))
                .isEqualTo(
                        new GroupProgress(
                                8, OffsetRanges.ofBounds(1, 5, 6, 8), OffsetRanges.single(9)));
    }

    @Test
    void keysDelaysAndCancellationsHoldAfterAnInstall() {
        follow("aaaBcaD");
        install(new GroupProgress(5, OffsetRanges.of(1, 4), OffsetRanges.single(6)));
        restart();

        assertThat(push()).containsExactly(1L);
        ack(1);
        assertThat(push()).containsExactly(2L);
        ack(2);
        assertThat(push()).containsExactly(5L);
        ack(5);
        after(LATER);
        assertThat(push()).containsExactly(3L);
    }

    @Test
    void progressIsCutToTheLogAndWrittenOnlyIfItChanges() {
        follow("......");
        step(new ConsumerInput.LogTrimmed(2));
        GroupProgress source = progress(20, 0, 3, 5, 7);

        assertThat(install(source)).hasSize(1);
        assertThat(machine.progress(GROUP)).isEqualTo(progress(6, 2, 3, 5, 6));
        assertThat(install(source)).isEmpty();
        publish("...");
        install(source);
        assertThat(machine.progress(GROUP)).isEqualTo(progress(9, 2, 3, 5, 7));
        install(progress(0));
        assertThat(machine.progress(GROUP)).isEqualTo(progress(2));
    }

    @Test
    void aGroupWithAMemberTakesNoProgress() {
        start(OnFailure.DEAD_LETTER, 100, 100);
        publish("ab");
        assertThat(install(progress(2))).isEmpty();
        assertThat(push()).containsExactly(0L, 1L);
    }

    @Test
    void theHeadGoesBackBeyondTheLimitOfRanges() {
        long[] even = LongStream.range(0, 200_002).toArray();
        assertThat(progress(300_000, even).limited())
                .isEqualTo(progress(200_000, Arrays.copyOf(even, 200_000)));
        assertThat(progress(300_000, Arrays.copyOf(even, 200_000)).limited().head())
                .isEqualTo(300_000);
    }

    @Test
    void theEntryKeepsItsBytes() {
        List<ConsumerEntry> entries =
                List.of(
                        new ConsumerEntry.ProgressInstalled(
                                GROUP,
                                new GroupProgress(
                                        9,
                                        OffsetRanges.ofBounds(1, 3, 7, 8),
                                        OffsetRanges.single(12))));
        byte[] bytes = {1, 23, 3, 9, 2, 1, 2, 4, 1, 1, 12, 1};
        assertThat(ConsumerEntryCodec.encode(entries)).isEqualTo(bytes);
        assertThat(ConsumerEntryCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(entries);
    }
}
