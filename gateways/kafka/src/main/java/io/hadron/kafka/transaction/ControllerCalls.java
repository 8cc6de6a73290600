package io.hadron.kafka.transaction;

import io.hadron.control.session.Reply;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.kafka.api.Exchange;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.KafkaTransactions;
import io.hadron.server.api.access.Needs;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Sends a request to its transaction controller, and translates the refusals. */
final class ControllerCalls {
    private ControllerCalls() {}

    /** Ends the exchange with an error, unless the controller grants the request. */
    static void send(
            Exchange<?> exchange,
            KafkaRequest request,
            Needs targets,
            Consumer<ProducerEpoch> granted) {
        if (request.transactionalId().isEmpty()) {
            exchange.fail(Errors.INVALID_REQUEST);
            return;
        }
        Consumer<KafkaOutcome> answered =
                outcome -> {
                    switch (outcome) {
                        case KafkaOutcome.Granted(ProducerEpoch producer, _) ->
                                granted.accept(producer);
                        case KafkaOutcome.Refused refused ->
                                exchange.fail(error(refused, exchange));
                    }
                };
        new KafkaTransactions(exchange.door())
                .request(
                        operation(exchange),
                        request,
                        targets,
                        Reply.of(answered, failure -> exchange.fail(error(failure))));
    }

    /**
     * Checks a right before the request reveals anything. Returns {@code NONE} if the caller has
     * it.
     */
    static Errors check(Exchange<?> exchange, Needs needs, Errors forbidden) {
        Failure refusal = new Catalog(exchange.door()).refusal(operation(exchange), needs);
        return refusal == null ? Errors.NONE : error(refusal, forbidden);
    }

    /** Returns false after it has ended the exchange for a missing right. */
    static boolean require(Exchange<?> exchange, Needs needs, Errors forbidden) {
        Errors error = check(exchange, needs, forbidden);
        if (error != Errors.NONE) {
            exchange.fail(error);
        }
        return error == Errors.NONE;
    }

    static boolean requireId(Exchange<?> exchange, String transactionalId) {
        return require(
                exchange,
                KafkaTransactions.needs(transactionalId),
                Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    static Errors error(Failure failure) {
        return error(failure, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    /**
     * All requests may be repeated, so an unknown outcome only sends the client to the next leader.
     */
    private static Errors error(Failure failure, Errors forbidden) {
        return switch (ErrorCode.of(failure.getCode())) {
            case FORBIDDEN -> forbidden;
            case NOT_LEADER, LEADER_CHANGED -> Errors.NOT_COORDINATOR;
            case null, default -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private static Errors error(KafkaOutcome.Refused refused, Exchange<?> exchange) {
        int knowsFenced = exchange.header().apiKey() == ApiKeys.INIT_PRODUCER_ID ? 4 : 2;
        return switch (refused) {
            case UNKNOWN_PRODUCER -> Errors.INVALID_PRODUCER_ID_MAPPING;
            case FENCED ->
                    exchange.version() >= knowsFenced
                            ? Errors.PRODUCER_FENCED
                            : Errors.INVALID_PRODUCER_EPOCH;
            case WRONG_STATE -> Errors.INVALID_TXN_STATE;
            case BUSY -> Errors.CONCURRENT_TRANSACTIONS;
            case FULL -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private static String operation(Exchange<?> exchange) {
        return "KAFKA_" + exchange.header().apiKey().name();
    }
}
