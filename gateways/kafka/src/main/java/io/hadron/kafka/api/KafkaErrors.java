package io.hadron.kafka.api;

import io.hadron.core.partition.AppendRefusal;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import org.apache.kafka.common.protocol.Errors;

/** Translates Hadron's failures into the errors that make Kafka's clients do the right thing. */
public final class KafkaErrors {
    private KafkaErrors() {}

    /** Translates the failure of a request on a topic. */
    public static Errors of(Failure failure) {
        return of(failure, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    /**
     * A request that may still take effect always times out: clients take other errors as proof
     * that nothing was written.
     *
     * @param forbidden the error for a missing right
     */
    public static Errors of(Failure failure, Errors forbidden) {
        if (failure.getOutcome() == Outcome.UNKNOWN) {
            return Errors.REQUEST_TIMED_OUT;
        }
        return switch (ErrorCode.of(failure.getCode())) {
            case FORBIDDEN -> forbidden;
            // A node learns of a new partition before it opens its replica.
            case NOT_LEADER,
                    UNAVAILABLE,
                    NOT_READY,
                    SHUTTING_DOWN,
                    UNKNOWN_PARTITION,
                    CONNECTION_LOST,
                    LEADER_CHANGED ->
                    Errors.NOT_LEADER_OR_FOLLOWER;
            case TIMEOUT, CONTROLLER_UNAVAILABLE -> Errors.REQUEST_TIMED_OUT;
            case STALE_TERM -> Errors.FENCED_LEADER_EPOCH;
            case BACKPRESSURE, OVERLOADED, NOT_ENOUGH_REPLICAS -> Errors.NOT_ENOUGH_REPLICAS;
            case STORAGE_FULL, STORAGE_DAMAGED, STORAGE_FAILED -> Errors.KAFKA_STORAGE_ERROR;
            case RECORD_TOO_LARGE, BATCH_TOO_LARGE, DECOMPRESSION_LIMIT -> Errors.MESSAGE_TOO_LARGE;
            case CORRUPT_BATCH -> Errors.CORRUPT_MESSAGE;
            case INVALID_BATCH, INVALID_TIMESTAMP, KEY_REQUIRED -> Errors.INVALID_RECORD;
            case UNSUPPORTED_CODEC -> Errors.UNSUPPORTED_COMPRESSION_TYPE;
            case OUT_OF_ORDER_SEQUENCE -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case STALE_PRODUCER -> Errors.INVALID_PRODUCER_EPOCH;
            case OFFSET_OUT_OF_RANGE -> Errors.OFFSET_OUT_OF_RANGE;
            case UNKNOWN_STREAM, UNKNOWN_NAMESPACE -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case INVALID_NAME, READ_ONLY_MIRROR -> Errors.INVALID_TOPIC_EXCEPTION;
            case INVALID_REQUEST -> Errors.INVALID_REQUEST;
            case IN_USE, LIMIT_EXCEEDED, DATA_LOSS_NOT_ALLOWED -> Errors.POLICY_VIOLATION;
            case NOT_AVAILABLE_YET -> Errors.UNSUPPORTED_VERSION;
            case null, default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** Translates the failure of a read. Consumers stop at the errors that producers retry. */
    public static Errors ofRead(Failure failure) {
        Errors error = of(failure);
        return switch (error) {
            case NOT_ENOUGH_REPLICAS -> Errors.KAFKA_STORAGE_ERROR;
            case REQUEST_TIMED_OUT -> Errors.NOT_LEADER_OR_FOLLOWER;
            default -> error;
        };
    }

    /** Translates the reason why a partition has refused a batch. */
    public static Errors of(AppendRefusal reason) {
        return switch (reason) {
            case NOT_LEADER, PARTITIONS_CHANGED -> Errors.NOT_LEADER_OR_FOLLOWER;
            case DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case BACKPRESSURE, TOO_MANY_PRODUCERS -> Errors.NOT_ENOUGH_REPLICAS;
            case TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case CONTROL_NOT_ALLOWED, TRANSACTION_NOT_SUPPORTED -> Errors.INVALID_RECORD;
            case STALE_PRODUCER_EPOCH -> Errors.INVALID_PRODUCER_EPOCH;
            case OUT_OF_ORDER_SEQUENCE -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case DUPLICATE_FORGOTTEN -> Errors.DUPLICATE_SEQUENCE_NUMBER;
            case UNKNOWN_PRODUCER -> Errors.UNKNOWN_PRODUCER_ID;
            case UNKNOWN_TRANSACTIONAL_ID -> Errors.INVALID_PRODUCER_ID_MAPPING;
            case NOT_IN_TRANSACTION -> Errors.INVALID_TXN_STATE;
            case TRANSACTION_ENDING -> Errors.CONCURRENT_TRANSACTIONS;
        };
    }
}
