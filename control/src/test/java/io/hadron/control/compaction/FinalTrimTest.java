package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.ExactStart;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.proto.wire.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answered deletion of Kafka's clients stays. */
class FinalTrimTest {
    private static final long END = 4;

    private final Trio trio = new Trio();
    private final List<Long> answers = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Reply<Long> reply = Reply.of(answers::add, failures::add);

    @BeforeEach
    void publish() {
        new TrioClient(trio).publish("a=1", "b=1", "c=1");
    }

    private void deleteAll() {
        trio.leader().trim(END, _ -> ExactStart.raise(trio.leader(), END, reply));
        trio.settle();
    }

    private void assertStaysWith(Integer... nodes) {
        assertThat(answers).containsOnly(END);
        trio.cutPower(List.of(nodes));
        assertThat(new KafkaOffsets(trio.leader()).start()).isEqualTo(END);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theAnswerWaitsForEveryDiskAndTakesNoOffset(int slow) {
        trio.node(slow).writes = false;
        deleteAll();
        ExactStart.confirm(trio.leader(), END, reply);
        trio.settle();
        assertThat(answers).isEmpty();

        trio.node(slow).writes = true;
        trio.settle();
        assertThat(answers).hasSize(2);
        ExactStart.confirm(trio.leader(), END, reply);
        assertThat(answers).as("a repeat waits for nothing").hasSize(3);
        assertThat(trio.leader().log().endOffset()).isEqualTo(END);
        assertStaysWith(slow, 2);
    }

    @Test
    void aReplicaThatWasAwayFindsTheDeletionInTheLog() {
        trio.kill(3);
        deleteAll();
        deleteAll();
        assertThat(trio.leader().log().endOffset()).isEqualTo(END + 1);
        assertStaysWith(3, 2);
    }

    @Test
    void aSilentReplicaOnlyDelaysTheAnswer() {
        trio.node(3).writes = false;
        deleteAll();
        assertThat(answers).isEmpty();
        trio.pass(Duration.ofSeconds(3));
        assertStaysWith(3, 2);
    }

    @Test
    void aLeaderThatIsCutOffConfirmsNothing() {
        trio.loses = (_, _) -> true;
        deleteAll();
        trio.loses = (to, _) -> to == 1;
        trio.lead(2);
        trio.pass(Duration.ofSeconds(3));
        assertThat(answers).isEmpty();
        assertThat(failures).hasSize(1);
    }
}
