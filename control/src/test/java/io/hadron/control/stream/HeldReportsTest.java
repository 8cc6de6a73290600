package io.hadron.control.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.compaction.Trio;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeldReportsTest {
    private final Trio trio = new Trio();

    @Test
    void aTransactionIsOverdueOnlyWhileItsControllerIsSilent() {
        long producer = TransactionIds.firstOfKafka(0);
        trio.leader().participant().appended(new Intent(producer, 0, 1, 0));
        assertThat(overdueAfterFiftySeconds()).isZero();
        assertThat(overdueAfterFiftySeconds()).isOne();
        var receipt = KafkaTxItems.newBuilder().addReceipts(producer);
        trio.leader().received(TransactionMessage.newBuilder().setKafka(receipt).build());
        assertThat(overdueAfterFiftySeconds()).isZero();
    }

    private int overdueAfterFiftySeconds() {
        trio.pass(Duration.ofSeconds(50));
        return trio.leader().visible().overdue();
    }
}
