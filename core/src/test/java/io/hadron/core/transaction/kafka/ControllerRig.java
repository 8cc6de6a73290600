package io.hadron.core.transaction.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.MemoryTable;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaEffect.SendMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A controller whose commits, confirmations and time a test decides. */
final class ControllerRig implements Surroundings {
    static final String ID = "sink";
    static final int TIMEOUT_MS = 60_000;
    static final long FIRST_ID = 1L << 61 | 1L << 51;

    final List<SendMarker> markers = new ArrayList<>();
    final List<ProducerRow> logged = new ArrayList<>();
    final Set<Long> deleted = new TreeSet<>();
    long metadataVersion = 5;
    long wallAheadMs;
    boolean heapFull;
    KafkaMachine machine;

    private final Map<Long, KafkaOutcome> answers = new TreeMap<>();
    private MemoryTable stored = new MemoryTable();
    private RowTable table = new RowTable(FIRST_ID, stored);
    private long nowMs = 1_000_000;
    private long term = 1;
    private long calls;
    private boolean writeDue;

    ControllerRig() {
        machine = new KafkaMachine(table, term, this, this::perform);
    }

    private void perform(KafkaEffect effect) {
        switch (effect) {
            case KafkaEffect.WriteDue() -> writeDue = true;
            case KafkaEffect.Respond(long call, KafkaOutcome outcome) ->
                    assertThat(answers.put(call, outcome)).isNull();
            case SendMarker marker -> markers.add(marker);
            case KafkaEffect.Decided _ -> {}
        }
    }

    /** Starts a term from the stored bytes. Uncommitted rows and unconfirmed markers are lost. */
    void failOver() {
        table.store();
        table = new RowTable(FIRST_ID, stored);
        stored.rows.forEach(table::restore);
        markers.clear();
        writeDue = false;
        machine = new KafkaMachine(table, ++term, this, this::perform);
    }

    void loseAllRows() {
        stored = new MemoryTable();
        failOver();
    }

    long send(KafkaRequest request) {
        machine.request(++calls, request);
        return calls;
    }

    @Nullable KafkaOutcome answer(long call) {
        return answers.get(call);
    }

    void commit() {
        while (writeDue) {
            writeDue = false;
            RowChanges changes = machine.takeWrite().changes();
            assertThat(RowCodec.decode(ByteBuffer.wrap(RowCodec.encode(changes))))
                    .isEqualTo(changes);
            table.apply(changes);
            logged.addAll(changes.rows());
            machine.committed();
        }
    }

    /** Commits and confirms everything. Returns the markers. */
    List<SendMarker> settle() {
        List<SendMarker> all = new ArrayList<>();
        for (commit(); !markers.isEmpty(); commit()) {
            SendMarker sent = markers.removeFirst();
            all.add(sent);
            machine.confirmed(sent.group(), sent.marker());
        }
        return all;
    }

    KafkaOutcome call(KafkaRequest request) {
        long call = send(request);
        settle();
        return Objects.requireNonNull(answer(call));
    }

    ProducerEpoch granted(KafkaRequest request) {
        return ((KafkaOutcome.Granted) call(request)).producer();
    }

    void pass(long ms) {
        nowMs += ms;
        machine.tick();
    }

    static KafkaRequest init(@Nullable ProducerEpoch known) {
        return new KafkaRequest.Init(ID, TIMEOUT_MS, known);
    }

    static KafkaRequest add(ProducerEpoch producer, Long... groups) {
        return new KafkaRequest.Add(ID, producer, new PartitionSet(List.of(groups), 5));
    }

    static KafkaRequest join(ProducerEpoch producer, long group, boolean adds) {
        return new KafkaRequest.Join(ID, producer, new PartitionSet(List.of(group), 5), adds, null);
    }

    static KafkaRequest end(ProducerEpoch producer, boolean commit, int version) {
        return new KafkaRequest.End(ID, producer, commit, version == 2);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long wallMs() {
        return nowMs + wallAheadMs;
    }

    @Override
    public long metadataVersion() {
        return metadataVersion;
    }

    @Override
    public boolean exists(long group) {
        return !deleted.contains(group);
    }

    @Override
    public boolean isHeapFull() {
        return heapFull;
    }
}
