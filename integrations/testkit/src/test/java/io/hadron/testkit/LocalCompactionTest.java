package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalCompactionTest extends LocalTest {
    @BeforeEach
    void replaceOneKeyAndDeleteAnother() {
        hadron.applyYaml("{kind: Stream, metadata: {name: s}, spec: {retention: {compact: true}}}");
        hadron.publish("s", Event.record("a", "old"));
        hadron.publish("s", Event.record("b", "old"));
        hadron.publish("s", Event.tombstone("b"));
        hadron.publish("s", Event.record("a", "new"));
    }

    @Test
    void replacedRecordsGoAfterADayAndTombstonesAfterAnother() {
        hadron.advance(Duration.ofHours(23));
        assertThat(hadron.outputs("s")).hasSize(4);
        hadron.advance(Duration.ofHours(2));
        assertThat(hadron.outputs("s")).extracting(Message::offset).containsExactly(3L, 4L);
        hadron.advance(Duration.ofHours(22));
        assertThat(hadron.outputs("s")).hasSize(2);
        hadron.advance(Duration.ofHours(3));
        assertThat(values("s")).containsExactly("new");
    }

    @Test
    void oneLongAdvanceRunsAllPasses() {
        hadron.advance(Duration.ofDays(3_650));
        assertThat(values("s")).containsExactly("new");
    }

    @Test
    void theLastRecordStaysUntilAnotherFollows() {
        hadron.publish("s", Event.tombstone("a"));
        hadron.advance(Duration.ofDays(30));
        assertThat(hadron.outputs("s")).extracting(Message::offset).containsExactly(5L);

        hadron.publish("s", Event.record("c", "next"));
        hadron.advance(Duration.ofDays(3));
        assertThat(values("s")).containsExactly("next");
    }
}
