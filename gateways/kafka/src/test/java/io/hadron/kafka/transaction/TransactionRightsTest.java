package io.hadron.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.TransactionIds;
import java.util.List;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TransactionRightsTest {
    private static final Errors NO_ID = Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;

    private final TestCluster node = TestCluster.secured();

    @Test
    void aCallerReachesOnlyItsOwnIdsTopicsAndGroups() {
        String topic = node.newTopic(1);
        String hidden = node.newTopic(1);
        node.apply(
                "{kind: Role, metadata: {name: sinks}, spec: {allow: [{namespace: default, publish: ["
                        + topic
                        + "], groups: ['own-*']}]}}");
        String token = node.token("sinks", "sinks");
        RawProducer foreign = new RawProducer(() -> node.raw(1), "foreign", 2).started();
        foreign.write(topic, 0, "foreign");

        RawProducer own = new RawProducer(() -> node.raw(1, token), "own-1", 1).started();
        own.write(topic, 0, "own");
        assertThat(own.add(hidden, 0, 9)).containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(own.addOffsets("foreign")).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(own.list(new ListTransactionsRequestData())).containsExactly("own-1");
        assertThat(own.end(true)).isEqualTo(Errors.NONE);
        assertThat(own.copy("shop..own-1").init(1_000)).isEqualTo(NO_ID);

        RawProducer other = own.copy("foreign");
        other.producerId = foreign.producerId;
        assertThat(
                        List.of(
                                other.init(1_000),
                                other.add(topic, 0).getFirst(),
                                other.addOffsets("own-1"),
                                other.produce(topic, 0, "x"),
                                other.end(false),
                                Errors.forCode(other.describe().errorCode())))
                .containsOnly(NO_ID);
        try (HadronClient client =
                HadronClient.builder(node.url())
                        .token(token)
                        .connectTimeout(TestCluster.PATIENCE)
                        .connect()) {
            assertThatThrownBy(() -> client.outcomeOf(TransactionIds.text(foreign.producerId)))
                    .hasMessageContaining("operate");
        }
        assertThat(foreign.end(true)).isEqualTo(Errors.NONE);
    }
}
