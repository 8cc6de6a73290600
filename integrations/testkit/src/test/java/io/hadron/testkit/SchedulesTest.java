package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.ScheduleAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulesTest extends LocalTest {
    private static String document(String fields) {
        return "{kind: Schedule, metadata: {name: s}, spec: {" + fields + "}}";
    }

    private List<String> ids(String stream) {
        return hadron.outputs(stream).stream().map(Message::id).toList();
    }

    /** Goes to a time of the next year. */
    private void goTo(String time) {
        Instant target =
                Instant.parse(
                        (hadron.now().atZone(ZoneOffset.UTC).getYear() + 1) + "-" + time + ":00Z");
        hadron.advance(Duration.between(hadron.now(), target));
    }

    @Test
    void theGuidesScheduleStartsOneInstanceEachNightOverBothChangesOfTheClock() throws IOException {
        goTo("03-20T12:00");
        hadron.applyYaml(
                Files.readString(Path.of("../../docs/guide/schedules.md")).split("```(yaml)?")[1]);
        hadron.advance(Duration.ofDays(230));

        List<Message> events = hadron.outputs("nights");
        assertThat(events)
                .map(event -> event.valueText().split("T")[0])
                .hasSize(230)
                .doesNotHaveDuplicates();
        Message first = events.getFirst();
        assertThat(first.id()).endsWith("-03-21T01:00:00Z");
        assertThat(first.source()).isEqualTo("/schedules/default/nightly");
        assertThat(first.keyText()).isEqualTo("nightly");
        assertThat(first.valueText()).endsWith("-03-21T02:00:00+01:00\",\"skipped\":0}");
        assertThat(admin.describe("report").instances().started()).isEqualTo(230);
    }

    @Test
    void aStreamWithTheBrokersTimeGetsEachEventOnce() {
        goTo("01-01T00:10");
        hadron.applyYaml(
                "{kind: Stream, metadata: {name: b}, spec: {offsets: dense, timestamps: broker}}");
        hadron.applyYaml(document("cron: '0 * * * *', stream: b")).advance(Duration.ofHours(3));

        assertThat(ids("b"))
                .map(id -> id.substring(11, 16))
                .containsExactly("01:00", "02:00", "03:00");
        assertThat(hadron.outputs("b"))
                .map(event ->
                        Instant.ofEpochMilli(event.timestamp()).atZone(ZoneOffset.UTC).getHour())
                .containsExactly(1, 2, 3);
    }

    @Test
    void changesAndMorePartitionsRepeatNothing() {
        goTo("01-01T00:10");
        hadron.applyYaml(document("cron: '0 * * * *', stream: out"));
        hadron.advance(Duration.ofMinutes(90));
        hadron.applyYaml("{kind: Stream, metadata: {name: out}, spec: {partitions: 7}}");
        hadron.applyYaml(document("cron: '0,30 * * * *', stream: out"));
        hadron.advance(Duration.ofHours(1));
        hadron.applyYaml(document("cron: '0,30 * * * *', stream: in"));
        hadron.advance(Duration.ofMinutes(30));
        hadron.admin().delete(List.of(new ObjectRef("Schedule", "default", "s")), false);
        hadron.advance(Duration.ofHours(2));

        assertThat(ids("out"))
                .map(id -> id.substring(11, 16))
                .containsExactly("01:00", "02:00", "02:30");
        assertThat(hadron.outputs("out").stream().map(Message::partition).distinct()).hasSize(1);
        assertThat(ids("in")).singleElement().asString().endsWith("03:00:00Z");
    }

    @Test
    void aPauseOutlivesChangesAndIsNotCaughtUp() {
        ScheduleAdmin schedules = hadron.admin().schedules();
        goTo("01-01T00:10");
        hadron.applyYaml(document("cron: '0 * * * *', stream: out")).advance(Duration.ofHours(1));
        assertThat(schedules.pause("s")).isTrue();
        assertThat(schedules.pause("s")).isFalse();
        hadron.applyYaml(document("cron: '0 * * * *', stream: out")).advance(Duration.ofHours(2));
        hadron.applyYaml(document("cron: '30 * * * *', stream: out")).advance(Duration.ofHours(2));
        assertThat(schedules.resume("s")).isTrue();
        assertThat(schedules.resume("s")).isFalse();
        hadron.advance(Duration.ofHours(1));
        assertThat(ids("out")).map(id -> id.substring(11, 16)).containsExactly("01:00", "05:30");
        assertThat(hadron.outputs("out").getLast().valueText()).endsWith("\"skipped\":0}");

        schedules.pause("s");
        hadron.applyYaml(document("cron: '30 * * * *', stream: in")).advance(Duration.ofHours(2));
        assertThat(ids("in")).isEmpty();
    }

    @Test
    void eachTriggerIsAnEventOfItsOwnAndLeavesTheTimes() {
        ScheduleAdmin schedules = hadron.admin().schedules();
        goTo("01-01T00:10");
        hadron.applyYaml(document("cron: '0 * * * *', stream: out, type: t"));
        hadron.applyYaml("{kind: Stream, metadata: {name: out}, spec: {partitions: 7}}");
        String first = schedules.trigger("s").id();
        hadron.advance(Duration.ofHours(1));
        schedules.pause("s");
        String second = schedules.trigger("default/s").id();

        assertThat(ids("out"))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .startsWith(first)
                .endsWith(second);
        List<Message> events = hadron.outputs("out");
        assertThat(events)
                .map(event ->
                        event.partition()
                                + " "
                                + event.keyText()
                                + " "
                                + event.type()
                                + " "
                                + event.source())
                .containsOnly(events.get(1).partition() + " s t /schedules/default/s");
        assertThat(events.getLast().valueText()).contains("-01-01T01:");
        assertThat(schedules.resume("s")).isTrue();
    }

    @Test
    void theLongestNamesFitAnEvent() {
        String namespace = "n".repeat(63);
        hadron.applyYaml(
                """
                {kind: Namespace, metadata: {name: %1$s}}
                ---
                {kind: Stream, metadata: {namespace: %1$s, name: o}, spec: {maxRecordSize: 2KiB}}
                ---
                kind: Schedule
                metadata: {namespace: %1$s, name: %2$s}
                spec: {cron: '* * * * *', stream: o, type: %3$s}
                """
                        .formatted(namespace, "s".repeat(100), "t".repeat(255)));
        hadron.advance(Duration.ofMinutes(1));
        assertThat(ids(namespace + "/o")).isNotEmpty();
    }
}
