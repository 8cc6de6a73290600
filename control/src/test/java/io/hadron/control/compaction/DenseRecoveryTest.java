package io.hadron.control.compaction;

import static io.hadron.control.compaction.DenseLogTest.origins;
import static io.hadron.control.compaction.TrioCopy.copy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A forced recovery keeps only the first of three records of a dense stream. */
class DenseRecoveryTest {
    private final Trio trio = Trio.dense();
    private final TrioClient client = new TrioClient(trio);

    @BeforeEach
    void leaveOneReplicaBehind() {
        client.publish("a=1");
        trio.loses = (to, _) -> to == 3;
        client.publish("b=1", "c=1");
        trio.loses = (_, _) -> false;
    }

    @Test
    void offsetsComeAgainWithANewOriginOnAllReplicas() {
        long lost = trio.leader().originAt(1);
        Trio mirror = Trio.denseMirror();
        copy(trio, mirror);

        trio.recover(3);
        assertThat(client.publish("b=1", "c=1")).isEqualTo(1);
        trio.members = Trio.ALL;
        trio.cutPower(List.of(3, 1, 2));
        trio.lead(1);

        assertThat(origins(trio))
                .hasSize(3)
                .startsWith(lost)
                .containsOnlyOnce(lost)
                .doesNotContain(0L);
        assertThat(copy(trio, mirror)).isEqualTo("COPY_DIVERGED");
    }

    @Test
    void aDeletionOfLostRecordsHidesNoNewOne() {
        trio.start = 2;

        trio.recover(3);

        assertThat(client.publish("d=1")).isEqualTo(2);
        assertThat(trio.leader().firstOffset()).isEqualTo(2);
        assertThat(client.records(3)).containsExactly("2 d=1");
    }
}
