package io.hadron.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaErrorsTest {
    @Test
    void anUnknownOutcomeIsNeverARefusal() {
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(
                            KafkaErrors.of(
                                    Failures.builder(code, "").setOutcome(Outcome.UNKNOWN).build()))
                    .isEqualTo(Errors.REQUEST_TIMED_OUT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_LEADER, NOT_LEADER_OR_FOLLOWER",
        "UNAVAILABLE, NOT_LEADER_OR_FOLLOWER",
        "NOT_READY, NOT_LEADER_OR_FOLLOWER",
        "SHUTTING_DOWN, NOT_LEADER_OR_FOLLOWER",
        "BACKPRESSURE, NOT_ENOUGH_REPLICAS",
        "OVERLOADED, NOT_ENOUGH_REPLICAS",
        "STORAGE_FULL, KAFKA_STORAGE_ERROR",
        "STORAGE_DAMAGED, KAFKA_STORAGE_ERROR"
    })
    void aRefusedWriteHasItsCode(ErrorCode code, Errors expected) {
        assertThat(KafkaErrors.of(Failures.of(code, ""))).isEqualTo(expected);
    }

    @Test
    void producersAndConsumersRetryPassingFailures() {
        for (ErrorCode code :
                List.of(
                        ErrorCode.NOT_LEADER,
                        ErrorCode.UNAVAILABLE,
                        ErrorCode.NOT_READY,
                        ErrorCode.SHUTTING_DOWN,
                        ErrorCode.UNKNOWN_PARTITION,
                        ErrorCode.BACKPRESSURE,
                        ErrorCode.OVERLOADED,
                        ErrorCode.STORAGE_FULL,
                        ErrorCode.TIMEOUT)) {
            Failure failure = Failures.of(code, "");
            assertThat(KafkaErrors.of(failure).exception()).isInstanceOf(RetriableException.class);
            assertThat(KafkaErrors.ofRead(failure))
                    .isIn(Errors.NOT_LEADER_OR_FOLLOWER, Errors.KAFKA_STORAGE_ERROR);
        }
    }
}
