package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A producer without transactions, which also repeats batches, skips some, and changes its epoch.
 */
final class IdempotentCalls {
    private static final int FAR_AHEAD = 1_000;

    private final Sequence run;
    private final RecordCalls records;
    private final long id;
    private final List<Batch> stored = new ArrayList<>();
    private int epoch;
    private int next;

    IdempotentCalls(Sequence run, RecordCalls records) {
        this.run = run;
        this.records = records;
        id =
                run.call(
                                ApiKeys.INIT_PRODUCER_ID,
                                "transactionalId: null, transactionTimeoutMs: 0, producerId: -1, producerEpoch: -1")
                        .get("producerId")
                        .asLong();
    }

    void step() {
        Dice dice = run.dice;
        switch (dice.below(16)) {
            case 0, 1, 2 -> send(stored.isEmpty() ? batch(epoch, next) : dice.among(stored));
            case 3 -> skip();
            case 4 -> send(batch(epoch + 1, dice.pick(0, 0, FAR_AHEAD)));
            case 5 ->
                    run.call(
                            ApiKeys.DESCRIBE_PRODUCERS,
                            "topics: [{name: ?, partitionIndexes: [0, 9]}]",
                            records.topic);
            default -> send(batch(epoch, next));
        }
    }

    void skip() {
        send(batch(epoch, next + FAR_AHEAD));
    }

    /** Goes on with its sequence in a topic that has forgotten it. */
    void outliveTheTopic() {
        send(batch(epoch, next));
        records.recreate();
        stored.clear();
        send(batch(epoch, next));
    }

    private Batch batch(int inEpoch, int sequence) {
        return records.batch(new Batch.Sender(id, inEpoch, sequence, false));
    }

    private void send(Batch batch) {
        JsonNode answer = records.produce(run.version(ApiKeys.PRODUCE), null, 0, batch);
        if (Call.succeeded(answer) && !stored.contains(batch)) {
            stored.add(batch);
            epoch = batch.sender().producerEpoch();
            next = batch.sender().sequence() + batch.timestamps().size();
        }
    }
}
