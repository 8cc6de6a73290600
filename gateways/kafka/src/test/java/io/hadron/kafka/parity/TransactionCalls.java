package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A producer of either transaction version, and the late requests of the instance that it fenced.
 */
final class TransactionCalls {
    private static final int TIMEOUT_MS = 3_600_000;

    private final Sequence run;
    private final Dice dice;
    private final RecordCalls records;
    private final String name;
    private final boolean version2;
    private final int[] sequences = new int[RecordCalls.PARTITIONS];
    private final List<String> written = new ArrayList<>();
    private long id = -1;
    private int epoch = -1;
    private int fenced = -1;
    private boolean open;

    TransactionCalls(Sequence run, RecordCalls records, String name) {
        this.run = run;
        this.records = records;
        this.name = run.name(name);
        dice = run.dice;
        version2 = dice.oneIn(2);
        init(TIMEOUT_MS);
    }

    void step() {
        int partition = dice.below(RecordCalls.PARTITIONS);
        int asEpoch = fenced < 0 ? epoch : dice.mostly(epoch, fenced);
        switch (dice.below(14)) {
            case 0 -> init(dice.mostly(TIMEOUT_MS, 0, Integer.MAX_VALUE));
            case 1, 2, 3, 4 -> {
                if (open || dice.oneIn(10)) {
                    end(asEpoch, dice.oneIn(2));
                }
            }
            case 5, 6 -> commitOffset(asEpoch, partition);
            case 7 -> describe();
            default -> produce(asEpoch, partition);
        }
    }

    private void init(int timeoutMs) {
        boolean resumes = dice.oneIn(3);
        JsonNode answer =
                run.call(
                        ApiKeys.INIT_PRODUCER_ID,
                        "transactionalId: ?, transactionTimeoutMs: ?, producerId: ?, producerEpoch: ?",
                        name,
                        timeoutMs,
                        resumes ? id : -1,
                        resumes ? epoch : -1);
        if (Call.succeeded(answer)) {
            fenced = epoch;
            ended(answer, false);
        }
    }

    private void produce(int asEpoch, int partition) {
        if (!version2 && !dice.oneIn(12)) {
            open |=
                    Call.succeeded(
                            run.call(
                                    ApiKeys.ADD_PARTITIONS_TO_TXN,
                                    """
                                    v3AndBelowTransactionalId: ?, v3AndBelowProducerId: ?, v3AndBelowProducerEpoch: ?,
                                    v3AndBelowTopics: [{name: ?, partitions: ?}]
                                    """,
                                    name,
                                    id,
                                    asEpoch,
                                    records.topic,
                                    dice.mostly(
                                            List.of(partition),
                                            List.of(0, 1),
                                            List.of(partition, 9))));
        }
        int version = version(ApiKeys.PRODUCE, 12);
        Batch batch = records.batch(new Batch.Sender(id, asEpoch, sequences[partition], true));
        JsonNode answer = records.produce(version, name, partition, batch);
        if (Call.succeeded(answer)) {
            open = true;
            sequences[partition] += batch.timestamps().size();
            for (int i = 0; i < batch.timestamps().size(); i++) {
                written.add(partition + "/" + (answer.findPath("baseOffset").asLong() + i));
            }
            if (dice.oneIn(8)) {
                records.produce(version, name, partition, batch);
            }
        }
    }

    private void commitOffset(int asEpoch, int partition) {
        String fields =
                """
                transactionalId: ?, producerId: ?, producerEpoch: ?, groupId: ?,
                generationIdOrMemberEpoch: -1, memberId: '', groupInstanceId: null,
                topics: [{name: ?, partitions: [{partitionIndex: ?, committedOffset: ?,
                  committedLeaderEpoch: -1, committedMetadata: 'in a transaction'}]}]
                """;
        Object[] values = {
            name,
            id,
            asEpoch,
            run.name("group"),
            records.topic,
            dice.mostly(partition, 9),
            dice.below(100)
        };
        if (!version2 && !dice.oneIn(12)) {
            open |= Call.succeeded(run.call(ApiKeys.ADD_OFFSETS_TO_TXN, fields, values));
        }
        int version = version(ApiKeys.TXN_OFFSET_COMMIT, 5);
        open |=
                Call.succeeded(
                        run.call(Call.of(ApiKeys.TXN_OFFSET_COMMIT, version, fields, values)));
    }

    private void end(int asEpoch, boolean commit) {
        Call call =
                Call.of(
                        ApiKeys.END_TXN,
                        version(ApiKeys.END_TXN, 5),
                        "transactionalId: ?, producerId: ?, producerEpoch: ?, committed: ?, isOpen: ?",
                        dice.mostly(name, "unknown"),
                        id,
                        asEpoch,
                        commit,
                        open);
        JsonNode answer = run.call(call);
        if (Call.succeeded(answer) && asEpoch == epoch) {
            ended(answer, commit);
            if (dice.oneIn(5)) {
                call.body().put("committed", dice.oneIn(2));
                run.call(call);
            }
        }
    }

    private void ended(JsonNode answer, boolean committed) {
        if (answer.has("producerEpoch")) {
            id = answer.get("producerId").asLong();
            epoch = answer.get("producerEpoch").asInt();
            Arrays.fill(sequences, 0);
        }
        if (!committed) {
            written.forEach(records.live::remove);
        }
        written.clear();
        open = false;
        // The markers may follow the answer.
        run.await(
                Call.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, "transactionalIds: [?]", name),
                each -> !each.findPath("transactionState").asText().startsWith("Prepare"));
    }

    private void describe() {
        run.call(ApiKeys.DESCRIBE_TRANSACTIONS, "transactionalIds: [?, 'unknown', '']", name);
        run.call(
                Call.of(
                        ApiKeys.LIST_TRANSACTIONS,
                        run.version(ApiKeys.LIST_TRANSACTIONS),
                        "stateFilters: ?, producerIdFilters: [], durationFilter: -1, transactionalIdPattern: ?",
                        dice.pick(List.of(), List.of("Ongoing", "Odd")),
                        dice.pick(null, ".*one", "(")),
                run.own("transactionStates", "transactionalId"));
    }

    private int version(ApiKeys key, int firstOfVersion2) {
        return version2
                ? run.version(key, firstOfVersion2, Short.MAX_VALUE)
                : run.version(key, key.oldestVersion(), firstOfVersion2 - 1);
    }
}
