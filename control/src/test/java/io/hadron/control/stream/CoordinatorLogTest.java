package io.hadron.control.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.compaction.Trio;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorLogTest implements CoordinatorLog.Owner {
    private final Trio trio = new Trio();
    private boolean closed;

    @ParameterizedTest
    @CsvSource({"0, true, false", "1, true, true", "1, false, false"})
    void onlyACommitThatDropsLeftoversReloadsTheCoordinator(
            int epoch, boolean commit, boolean reloads) {
        long producer = TransactionIds.firstOfKafka(0);
        trio.leader().participant().appended(new Intent(producer, 0, 1));
        CoordinatorLog log = CoordinatorLog.open(trio.leader(), this);
        var marker = new KafkaMarker(new ProducerEpoch(producer, epoch), 1, commit);
        var items = KafkaTxItems.newBuilder().addEnds(KafkaEnds.message(marker));
        trio.leader().received(TransactionMessage.newBuilder().setKafka(items).build());

        assertThat(log.appendMarker(producer)).isEqualTo(reloads ? CoordinatorLog.REFUSED : 2);

        assertThat(closed).isEqualTo(reloads);
        trio.pass(Duration.ofMillis(100));
        assertThat(trio.leader().intents().open()).isEmpty();
    }

    @Override
    public void write(KafkaMarker marker, Runnable finished) {}

    @Override
    public void committed(long end) {}

    @Override
    public void closed() {
        closed = true;
    }
}
