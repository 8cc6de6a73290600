package io.hadron.kafka.net;

import static io.hadron.kafka.net.Requests.VERSION;
import static io.hadron.kafka.net.Requests.fetch;
import static io.hadron.kafka.net.Requests.produce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.io.EOFException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class QuotaTest {
    /** At 1 KiB a second, one such record makes a debt that outlasts the test. */
    private static final int LARGE = 900_000;

    private final TestCluster node = TestCluster.secured();
    private final String role = TestCluster.unique("quota");

    private void setQuota(String quota) {
        node.apply(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: default, publish: ['*'], consume: ['*']}], quota: {%s}}}"
                        .formatted(role, quota));
    }

    @Test
    void debtsAreToldAndHoldTheNextRequestUntilTheQuotaIsRaised() {
        String topic = node.newTopic(1);
        setQuota("publish: 1KiB, consume: 1KiB");
        String token = node.token(role, role);
        try (RawClient producer = node.raw(1, token);
                RawClient consumer = node.raw(1, token);
                RawClient free = node.raw(1)) {
            ProduceResponseData stored = producer.call(produce(topic, LARGE), VERSION);
            assertThat(stored.throttleTimeMs()).isEqualTo(5_000);
            producer.send(produce(topic, 1), VERSION);

            FetchResponseData first = consumer.call(fetch(topic), VERSION);
            assertThat(partitionOf(first).records().sizeInBytes()).isGreaterThan(LARGE);
            assertThat(first.throttleTimeMs()).isEqualTo(5_000);
            FetchResponseData second = consumer.call(fetch(topic), VERSION);
            assertThat(second.responses()).isEmpty();
            assertThat(second.throttleTimeMs()).isPositive();
            assertThat(partitionOf(free.call(fetch(topic), VERSION)).highWatermark()).isEqualTo(2);

            setQuota("connections: 9");
            assertThat(producer.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
            TestCluster.until(() ->
                    consumer.<FetchResponseData>call(fetch(topic), VERSION).throttleTimeMs() == 0);
        }
    }

    private static FetchResponseData.PartitionData partitionOf(FetchResponseData answer) {
        return answer.responses().getFirst().partitions().getFirst();
    }

    @Test
    void oneConnectionTooManyIsClosedSoThatItsClientTriesAgain() {
        setQuota("connections: 1");
        String token = node.token(role, role);
        try (RawClient _ = node.raw(1, token);
                RawClient second = node.raw(1, "")) {
            assertThatThrownBy(() -> second.login(token)).hasCauseInstanceOf(EOFException.class);
        }
    }
}
