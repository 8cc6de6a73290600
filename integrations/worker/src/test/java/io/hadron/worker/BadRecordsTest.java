package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.connector.ConnectorOrders;
import io.hadron.operations.connector.Skipping;
import io.hadron.operations.work.Document;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Next;
import io.hadron.plugin.Origin;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.nio.file.Files;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Skips, dead letters and identities of a source's records, with a real worker. */
@Tag("slow")
class BadRecordsTest extends WithWorkers {
    private record Operator(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }

    private final Call call = new Operator(tenant.client(), Duration.ofMinutes(1), ZoneOffset.UTC);

    private void apply(String stream, String connector) {
        tenant.apply(
                "{kind: Stream, metadata: {name: dead}}\n---\n{kind: Stream, metadata: {name: out}, spec: {"
                        + stream
                        + "}}\n---\n{kind: Connector, metadata: {name: c}, spec: {output: out, "
                        + connector
                        + "}}");
    }

    private record OneRead(String name, java.util.function.Consumer<Emitter> script)
            implements SourceFactory, Source {
        @Override
        public Source open(Context context) {
            return this;
        }

        @Override
        public void list(Splits found) {
            found.add(Split.endless("s"));
        }

        @Override
        public Next read(Split split, byte[] checkpoint, Emitter out) {
            script.accept(out);
            return Next.done();
        }
    }

    private void start(String stream, java.util.function.Consumer<Emitter> script) {
        apply(stream, "source: once");
        tenant.worker("w1", 2, new OneRead("once", script));
    }

    /** Returns the mark in the error of a parked task. */
    private String awaitBad(String fault) {
        Pattern form = Pattern.compile(fault + ".*? --record (\\w+)");
        List<String> marks = new ArrayList<>();
        await(
                fault,
                () ->
                        marks.addAll(
                                form.matcher(
                                                ConnectorOperations.parked(
                                                                call,
                                                                tenant.document("c").ref(),
                                                                10)
                                                        .toString())
                                        .results()
                                        .map(found -> found.group(1))
                                        .toList()));
        return marks.getFirst();
    }

    private void skip(String mark, String deadLetter) {
        Skipping.skip(call, tenant.document("c"), mark, deadLetter);
    }

    @Test
    void eachSkipPassesOneRecordAndADeadLetterIsStoredOnce() {
        long future = System.currentTimeMillis() + Duration.ofDays(3).toMillis();
        start(
                "retention: {compact: true}",
                out -> {
                    out.emit(Event.record("a", "first"));
                    out.emit(Event.record(null, "no key"));
                    out.emit(Event.record(null, "no key"));
                    out.emit(Event.record("b", "early").timestamp(future), Origin.at("offset 7"));
                    out.reject(Event.record(null, "junk"), Origin.at("offset 8"), "it is damaged");
                    out.emit(Event.record("c", "last"));
                });
        awaitBad("s: record 2: .*needs a key");
        assertThatThrownBy(() -> skip("", "out"))
                .hasMessageContaining("cannot take the dead letters");
        skip("", "dead");
        skip(awaitBad("s: record 3: "), "");
        apply("retention: {compact: true}", "source: once, parallel: 3");
        skip(awaitBad("offset 7: .*a day ahead"), "dead");
        skip(awaitBad("offset 8: it is damaged"), "");
        awaitOutput("first", "last");
        await("the letters", () -> tenant.values("dead").size() >= 2);
        assertThat(tenant.records("dead"))
                .map(letter -> letter.header("hadron-dl-place") + "=" + letter.valueText())
                .containsExactly("s: record 2=no key", "offset 7=early");
    }

    @Test
    void aSkipFitsNoOtherContentAndALetterIsNeverCut() {
        AtomicReference<String> content = new AtomicReference<>("x".repeat(2 << 20));
        start("", out -> out.emit(Event.record(null, content.get()), Origin.at("offset 1")));
        skip(awaitBad("offset 1: A record has"), "dead");
        String mark = awaitBad("its dead letter is refused");
        content.set("y".repeat(2 << 20));
        skip(mark, "");
        assertThat(awaitBad("offset 1: A record has")).isNotEqualTo(mark);
    }

    @Test
    void anOutTableNamesTheRecordWithAMissingOrForgottenId() {
        String table = "type: OutTable, dedupe: {ids: integer, maxIds: 10}";
        apply(table, "source: once");
        try (Publisher before = tenant.client().publisher(tenant.name() + "/out")) {
            for (int i = 1; i <= 300; i++) {
                var _ = before.publishAsync(Event.record(null, "old").id(100_000L * i));
            }
            before.flush();
            tenant.client().admin().trim(before.stream(), 0, -1);
            AtomicLong probe = new AtomicLong();
            await(
                    "forgotten ids",
                    () ->
                            before.publishAsync(
                                            Event.record(null, "old")
                                                    .id(2 * probe.incrementAndGet() + 5))
                                    .handle((_, refusal) -> refusal != null)
                                    .join());
        }
        start(
                table,
                out -> {
                    out.emit(Event.record(null, "first").id(40_000_000));
                    out.emit(Event.record(null, "no id"));
                    out.emit(Event.record(null, "late").id(5));
                    out.emit(Event.record(null, "last").id(40_000_001));
                });
        skip(awaitBad("s: record 2: .*needs an id"), "");
        skip(awaitBad("s: record 3: .*has forgotten"), "");
        await("the rest", () -> tenant.values("out").contains("last"));
        assertThat(tenant.values("out")).endsWith("first", "last");
    }

    @Test
    void inputThatIsReadAgainKeepsItsIdsAndOtherRecordsNeverShareOne() {
        start(
                "",
                out -> {
                    out.emit(Event.record("k", "same"), new Origin("1", "1"));
                    out.emit(Event.record("k", "same"), new Origin("2", "2"));
                    out.emit(Event.record("k", "reused identity"), new Origin("3", "2"));
                    out.emit(
                            Event.ofType("order", "{}")
                                    .timestamp(System.currentTimeMillis() / 1_000),
                            new Origin("4", "4"));
                    out.emit(Event.record("k", "no identity"));
                });
        await("one read", () -> tenant.values("out").size() == 5);
        ConnectorOrders.reset(call, tenant.document("c"), StartAt.first());
        await("two reads", () -> tenant.values("out").size() == 10);
        List<String> ids = tenant.records("out").stream().map(Message::workId).toList();
        assertThat(ids.subList(0, 5)).doesNotHaveDuplicates().doesNotContain(ids.get(9));
        assertThat(ids.subList(5, 9)).isEqualTo(ids.subList(0, 4));
    }

    @Test
    void aBadRowOfAFileBecomesADeadLetter() throws Exception {
        Files.writeString(tenant.files().resolve("a.csv"), "k,v\na,1\nb,\"2\nc,\"3\"\n");
        apply(
                "retention: {compact: true}",
                "source: directory, config: {format: csv, keyField: k, settle: 0s, poll: 100ms}");
        assertThat(tenant.document("c").spec().workers()).containsEntry("hadron-level", "15");
        tenant.worker("w1", 2);
        skip(awaitBad("a.csv: line 3: not CSV"), "dead");
        awaitOutput("{\"k\":\"a\",\"v\":\"1\"}", "{\"k\":\"c\",\"v\":\"3\"}");
        await("the letter", () -> !tenant.values("dead").isEmpty());
        assertThat(tenant.values("dead")).containsExactly("b,\"2");
        await(
                "a running connector",
                () ->
                        ConnectorOperations.status(call, tenant.document("c"))
                                .state()
                                .toString()
                                .equals("RUNNING"));
    }

    @Test
    void aSkipUndoesNoChangeOfTheDocument() {
        apply("", "source: once");
        Document read = tenant.document("c");
        apply("", "source: once, parallel: 3");
        assertThatThrownBy(() -> Skipping.skip(call, read, "0123456789abcdef", ""))
                .hasMessageContaining("differs from the document");
        assertThat(tenant.document("c").spec().parallel()).isEqualTo(3);
    }

    @Test
    void settingsThatDoNotFitAreRefusedTogether() {
        assertThatThrownBy(() ->
                        apply(
                                "",
                                "source: directory, config: {key: a, keyField: b, charset: klingon, columns: a, timeFormat: d/M/y}"))
                .isInstanceOfSatisfying(
                        HadronException.InvalidDdl.class,
                        refusal ->
                                assertThat(refusal.problems().toString())
                                        .contains(
                                                "exclude each other",
                                                "a character set",
                                                "needs format: csv",
                                                "needs timeField"));
    }

    @Test
    void aSkipFitsNoOtherRecordWithTheSamePlaceAndStart() {
        start(
                "",
                out -> {
                    out.reject(
                            Event.record("a.bin", ""),
                            new Origin("a.bin", "monday"),
                            "the first is huge");
                    out.reject(
                            Event.record("a.bin", ""),
                            new Origin("a.bin", "tuesday"),
                            "the second is huge");
                });
        String first = awaitBad("the first is huge");
        skip(first, "");
        assertThat(awaitBad("the second is huge")).isNotEqualTo(first);
    }
}
