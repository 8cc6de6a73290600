package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.admin.InstanceFilter;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls whose records are deleted unread, on virtual time. */
class VirtualRemindersTest extends LocalTest {
    @Test
    void aLostCallOfAnEarlierRevisionIsRepeatedWithinADay() {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: c}, spec: {input: letters, stages: [{name: x, await: {timeout: 1s}}]}}");
        admin.pause("c");
        pipeline("triggers: [go], stages: [{name: a, call: c}]");
        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
        assertThat(state(id)).isEqualTo("WAITING");
        pipeline("triggers: [go], stages: [{name: b}]");
        hadron.advance(Duration.ofMinutes(20));

        hadron.admin()
                .trim("letters", 0, hadron.publish("letters", Event.ofType("other", "")).offset());
        admin.resume("c");
        hadron.settle();
        assertThat(admin.describe("c").instances().lost()).isPositive();
        assertThat(state(id)).isEqualTo("WAITING");
        hadron.advance(Duration.ofHours(25));

        assertThat(state(id)).isEqualTo("DONE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"history: 9", "history: 0"})
    void aCancellationThatIsDeletedUnreadIsRepeatedOnlyForItsChild(String history) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: c}, spec: {input: letters, triggers: [never], stages: [{name: x, await: {timeout: 9d}}]}}");
        pipeline(history + ", triggers: [go], stages: [{name: a, call: c}]");
        String cancelled = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("a")).offset();
        hadron.publish("in", Event.ofType("go", "{}").key("b"));
        hadron.settle();
        admin.pause("c");
        admin.abandon("p", cancelled);
        hadron.settle();

        hadron.admin()
                .trim("letters", 0, hadron.publish("letters", Event.ofType("other", "")).offset());
        admin.resume("c");
        hadron.settle();

        assertThat(admin.describe("c").instances().lost()).isPositive();
        assertThat(admin.instances("c", InstanceFilter.ALL))
                .map(child -> child.event().key() + " " + child.state())
                .containsExactlyInAnyOrder("a CANCELLED", "b WAITING");
    }
}
