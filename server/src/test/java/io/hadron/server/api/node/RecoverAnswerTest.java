package io.hadron.server.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.RecoverRequest;
import io.hadron.server.fixture.InProcessNode;
import org.junit.jupiter.api.Test;

class RecoverAnswerTest {
    @Test
    void aRecoveryForAnotherTermIsRefusedWithAdviceOnRecoveries() throws Exception {
        try (var node = new InProcessNode();
                WireClient wire = WireClient.greeted(node.port())) {
            node.apply("Stream", "orders", "partitions: 1, replicas: 1");
            RecoverRequest request =
                    RecoverRequest.newBuilder()
                            .setStream("default/orders")
                            .setLeader("1")
                            .setAcceptLoss(true)
                            .setExpectedTerm(7)
                            .build();

            wire.send(FrameKind.REQUEST, Method.RECOVER, 1, request);

            Failure failure = wire.read().failure();
            assertThat(failure.getMessage())
                    .isEqualTo("default/orders/0 is in term 1 now, led by node 1");
            assertThat(failure.getAdvice()).contains("hadron cluster status");
        }
    }
}
