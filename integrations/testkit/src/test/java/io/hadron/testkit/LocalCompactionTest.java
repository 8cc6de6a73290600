package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.admin.ChangeSet;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
    void aTombstoneWaitsForAGroupAndThenGoes() {
        hadron.applyYaml("{kind: Group, metadata: {name: cache}, spec: {stream: s, start: first}}");
        hadron.advance(Duration.ofDays(30));
        assertThat(hadron.outputs("s")).extracting(Message::offset).containsExactly(3L, 4L);

        List<String> deleted = new CopyOnWriteArrayList<>();
        try (var _ =
                hadron.subscription("s")
                        .group("cache")
                        .handle(message -> {
                            if (message.isTombstone()) {
                                deleted.add(message.keyText());
                            }
                            return Outcome.ack();
                        })) {
            hadron.advance(Duration.ofMinutes(1));
        }
        hadron.advance(Duration.ofDays(30));

        assertThat(deleted).containsExactly("b");
        assertThat(values("s")).containsExactly("new");
    }

    @Test
    void aTombstoneWaitsForAPausedPipelineUnlessTheStreamSaysOtherwise() {
        hadron.applyYaml("{kind: Stream, metadata: {name: t}, spec: {retention: {compact: true}}}");
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: t, stages: [{name: a}]}}");
        admin.pause("p");
        hadron.publish("t", Event.tombstone("b"));
        hadron.publish("t", Event.record("a", "new"));
        hadron.advance(Duration.ofDays(30));
        assertThat(hadron.outputs("t")).hasSize(2);

        ChangeSet hasty =
                ChangeSet.of(
                        "f",
                        "{kind: Stream, metadata: {name: t}, spec: {retention: {compact: true, unfinished: delete}}}");
        assertFails(ErrorCode.DATA_LOSS_NOT_ALLOWED, () -> hadron.admin().apply(hasty));
        hadron.admin().apply(hasty.withAllowDataLoss(List.of("Stream/default/t")));
        hadron.advance(Duration.ofDays(30));
        assertThat(values("t")).containsExactly("new");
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
