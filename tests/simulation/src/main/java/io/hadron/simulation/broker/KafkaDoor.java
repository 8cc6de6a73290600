package io.hadron.simulation.broker;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.TransactionClaim;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.sabotage.KafkaSabotage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The access of Kafka's transactional producers to one process. A null answer says "try again". */
public record KafkaDoor(Broker broker) {
    private static final int TIMEOUT_MS = 250;

    /** One batch of a transaction. */
    public record Batch(
            long partition, TransactionClaim claim, ProducerStamp stamp, List<String> values) {}

    public void request(
            long controller, KafkaRequest request, Consumer<@Nullable KafkaOutcome> answer) {
        broker.inTurn(() -> {
            TransactionDesk desk = broker.desk(controller);
            if (desk == null) {
                answer.accept(null);
                return;
            }
            KafkaRequest passed =
                    KafkaSabotage.atDoor(
                            broker.bug(),
                            request,
                            Objects.requireNonNull(broker.partitions().partition(controller)));
            desk.kafka()
                    .request(
                            passed,
                            Reply.of(outcome -> answer.accept(outcome), _ -> answer.accept(null)));
        });
    }

    /** Aborts as an operator. */
    public void abort(long controller, long producerId) {
        broker.inTurn(() -> {
            TransactionDesk desk = broker.desk(controller);
            if (desk != null) {
                desk.settle(producerId, "an operator aborted it", Reply.of(_ -> {}, _ -> {}));
            }
        });
    }

    /** Answers with the batch's offset, or -1 for a final refusal. */
    public void produce(Batch batch, Consumer<@Nullable Long> answer) {
        StreamController partition = broker.partitions().partition(batch.partition());
        if (partition == null) {
            answer.accept(null);
            return;
        }
        ProducerStamp stamp = batch.stamp();
        long now = broker.life().clockMs();
        ByteBuffer bytes = new SimRecords().intent(batch.values(), stamp.producerId(), now);
        BatchView.setProducer(bytes, 0, stamp);
        Payload payload = broker.buffers().own(bytes);
        var info =
                new BatchInfo(
                        batch.values().size(),
                        payload.size(),
                        now,
                        stamp.producerId(),
                        stamp.epoch(),
                        stamp.baseSequence(),
                        true,
                        false);
        var call =
                new ProduceCall(
                        info,
                        payload,
                        AckLevel.MAJORITY,
                        TIMEOUT_MS,
                        new Receipt(batch.claim(), answer),
                        payload::release);
        broker.inTurn(() -> partition.produce(call));
    }

    private record Receipt(TransactionClaim claim, Consumer<@Nullable Long> answer)
            implements ProduceAnswer {
        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            answer.accept(baseOffset);
        }

        @Override
        public void failed(Failure failure) {
            answer.accept(null);
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            switch (reason) {
                case STALE_PRODUCER_EPOCH, NOT_IN_TRANSACTION, UNKNOWN_TRANSACTIONAL_ID ->
                        answer.accept(-1L);
                default -> answer.accept(null);
            }
        }
    }
}
