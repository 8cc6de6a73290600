package io.hadron.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaNamesTest {
    @ParameterizedTest
    @CsvSource({
        "orders, default/orders",
        "shop..orders, shop/orders",
        "shop.orders, default/shop.orders",
        "shop..a..b, shop/a..b",
        "default..a..b, default/a..b",
        "A..b, default/A..b",
        "a.., default/a..",
        "_schemas, default/_schemas",
        "__debezium-heartbeat.x, default/__debezium-heartbeat.x"
    })
    void aTopicNamesOneStream(String topic, String stream) {
        assertThat(KafkaNames.stream(topic)).hasToString(stream);
        assertThat(KafkaNames.topic(QualifiedName.parse(stream))).isEqualTo(topic);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ".",
                "..",
                "a b",
                "shop/orders",
                "default..orders",
                "_hadron..audit",
                "workers~reports"
            })
    void aliasesAndHiddenStreamsAreNoTopics(String topic) {
        assertThat(KafkaNames.stream(topic)).isNull();
        assertThat(KafkaNames.problem(topic)).isNotEmpty();
    }

    @Test
    void everyStreamHasExactlyOneTopic() {
        List<String> parts = List.of("", ".", "..", "a", "A", "default", "_hadron");
        List<String> texts = parts;
        for (int i = 0; i < 3; i++) {
            texts = texts.stream().flatMap(text -> parts.stream().map(text::concat)).toList();
        }
        for (String text : texts) {
            QualifiedName named = KafkaNames.stream(text);
            if (named != null) {
                assertThat(KafkaNames.topic(named)).isEqualTo(text);
            }
            if (Names.streamProblem(text) == null) {
                for (String namespace : List.of("default", "a")) {
                    QualifiedName stream = QualifiedName.of(namespace, text);
                    assertThat(KafkaNames.stream(KafkaNames.topic(stream))).isEqualTo(stream);
                }
            }
        }
    }

    @Test
    void onlyStreamsHaveLongNames() {
        assertThat(KafkaNames.problem("x".repeat(249))).isNull();
        assertThat(KafkaNames.problem("x".repeat(250))).contains("249");
        for (Kind kind : List.of(Kind.GROUP, Kind.PIPELINE, Kind.JOB)) {
            assertThatThrownBy(() -> new ObjectRef(kind, "default", "x".repeat(101)))
                    .hasMessageContaining("100 are allowed");
        }
    }
}
