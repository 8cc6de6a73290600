package io.hadron.control.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.compaction.Trio;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorLogTest implements CoordinatorLog.Owner, JoinAnswer {
    private final Trio trio = new Trio();
    private final List<AppendRefusal> refusals = new ArrayList<>();
    private boolean closed;

    @ParameterizedTest
    @CsvSource({"0, true, false", "1, true, true", "1, false, false"})
    void onlyACommitThatDropsLeftoversReloadsTheCoordinator(
            int epoch, boolean commit, boolean reloads) {
        long producer = TransactionIds.firstOfKafka(0);
        trio.leader().participant().appended(new Intent(producer, 0, 1, 0));
        CoordinatorLog log = CoordinatorLog.open(trio.leader(), this);
        var marker = new KafkaMarker(new ProducerEpoch(producer, epoch), 1, commit);
        var items = KafkaTxItems.newBuilder().addEnds(KafkaEnds.message(marker));
        trio.leader().received(TransactionMessage.newBuilder().setKafka(items).build());

        assertThat(log.appendMarker(producer)).isEqualTo(reloads ? CoordinatorLog.REFUSED : 2);

        assertThat(closed).isEqualTo(reloads);
        trio.pass(Duration.ofMillis(100));
        assertThat(trio.leader().intents().open()).isEmpty();
    }

    @Test
    void aFullLogRefusesOnlyTransactionsWithManyBatches() {
        long large = TransactionIds.firstOfKafka(0);
        long small = large + 1;
        var claim = new TransactionClaim("sink", true);
        CoordinatorLog log = CoordinatorLog.open(trio.leader(), this);
        for (int offset = 1; offset < Admission.MAX_OPEN_INTENTS; offset++) {
            trio.leader().intents().appended(new Intent(large, offset, offset + 1L, 0));
        }
        log.join(claim, new ProducerEpoch(large, 0), this);
        trio.leader().intents().appended(new Intent(small, 0, 1, 0));
        log.join(claim, new ProducerEpoch(small, 0), this);
        assertThat(refusals).isEmpty();

        log.join(claim, new ProducerEpoch(large, 0), this);

        assertThat(refusals).containsExactly(AppendRefusal.BACKPRESSURE);
    }

    @Override
    public void joined(long number) {}

    @Override
    public void refused(AppendRefusal reason, Failure failure) {
        refusals.add(reason);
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
