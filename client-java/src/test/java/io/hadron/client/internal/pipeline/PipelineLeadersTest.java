package io.hadron.client.internal.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import org.junit.jupiter.api.Test;

class PipelineLeadersTest {
    private static HadronException explained(String message) {
        return PipelineLeaders.explained(
                Failures.of(
                        Failure.newBuilder()
                                .setCode(ErrorCode.INVALID_REQUEST.number())
                                .setMessage(message)
                                .build()));
    }

    @Test
    void onlyAnUnknownOrderAsksForAnUpgrade() {
        assertThat(explained("the order is unknown"))
                .hasMessageContainingAll("NOT_AVAILABLE_YET", "cluster upgrade");
        assertThat(explained("the stage is missing").code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    }
}
