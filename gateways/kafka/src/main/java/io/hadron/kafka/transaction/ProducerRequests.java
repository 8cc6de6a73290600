package io.hadron.kafka.transaction;

import io.hadron.control.session.Reply;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.kafka.api.Exchange;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.AllocateProducerRequest;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.Input;
import io.hadron.server.api.KafkaTransactions;
import io.hadron.server.api.access.Needs;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/** Answers InitProducerId and EndTxn, which both give a producer its id and epoch. */
record ProducerRequests(Duration maxTimeout) {
    private static final int END_RAISES_EPOCH = 5;

    void init(Exchange<InitProducerIdRequest> exchange) throws InterruptedException {
        InitProducerIdRequestData data = exchange.request().data();
        String id = data.transactionalId();
        if (id != null && !mayUse(exchange, id)) {
            return;
        }
        boolean isNew = data.producerId() == -1 && data.producerEpoch() == -1;
        int timeoutMs = data.transactionTimeoutMs();
        if ("".equals(id) || (!isNew && (data.producerId() < 0 || data.producerEpoch() < 0))) {
            exchange.fail(Errors.INVALID_REQUEST);
        } else if (id == null) {
            allocate(exchange);
        } else if (timeoutMs < 1 || timeoutMs > maxTimeout.toMillis()) {
            exchange.fail(Errors.INVALID_TRANSACTION_TIMEOUT);
        } else {
            ProducerEpoch known =
                    isNew ? null : new ProducerEpoch(data.producerId(), data.producerEpoch());
            ControllerCalls.send(
                    exchange,
                    new KafkaRequest.Init(id, timeoutMs, known),
                    Needs.EVERY_CALLER,
                    producer -> answer(exchange, producer.id(), producer.epoch()));
        }
    }

    private static boolean mayUse(Exchange<?> exchange, String id) throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        if (!catalog.allows(KafkaTransactions.needs(id))) {
            catalog.catchUp(); // another node may just have confirmed the right
        }
        return ControllerCalls.requireId(exchange, id);
    }

    /** A producer without transactions always gets a new id, as from Kafka. */
    private static void allocate(Exchange<?> exchange) {
        Consumer<Failure> failed =
                failure ->
                        exchange.fail(
                                failure.getCode() == ErrorCode.FORBIDDEN.number()
                                        ? Errors.CLUSTER_AUTHORIZATION_FAILED
                                        : Errors.COORDINATOR_LOAD_IN_PROGRESS);
        exchange.door()
                .call(
                        DataOperations.ALLOCATE_PRODUCER,
                        Input.of(AllocateProducerRequest.getDefaultInstance()),
                        Reply.of(
                                allocated -> answer(exchange, allocated.getProducerId(), 0),
                                failed));
    }

    private static void answer(Exchange<?> exchange, long producerId, int epoch) {
        exchange.answer(
                new InitProducerIdResponse(
                        new InitProducerIdResponseData()
                                .setProducerId(producerId)
                                .setProducerEpoch((short) epoch)));
    }

    void end(Exchange<EndTxnRequest> exchange) {
        EndTxnRequestData data = exchange.request().data();
        var end =
                new KafkaRequest.End(
                        data.transactionalId(),
                        new ProducerEpoch(data.producerId(), data.producerEpoch()),
                        data.committed(),
                        exchange.version() >= END_RAISES_EPOCH);
        ControllerCalls.send(
                exchange,
                end,
                Needs.EVERY_CALLER,
                next -> {
                    var answer =
                            new EndTxnResponseData()
                                    .setProducerId(next.id())
                                    .setProducerEpoch((short) next.epoch());
                    exchange.answer(new EndTxnResponse(answer));
                });
    }
}
