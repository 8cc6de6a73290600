package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.Codec;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Key compaction as users see it, on a real node. */
@Tag("e2e")
@Timeout(300)
@Tag("slow")
class CompactionTest {
    private static final TestNode NODE = TestNode.shared();
    private static final String QUICK =
            "retention: {compact: true, compactAfter: 1s, tombstoneTime: 1s}";
    private static final String HASTY = QUICK.replace("}", ", unfinished: delete}");
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final String namespace = NODE.namespace();
    private final String stream = namespace + "/s";

    private static CliRun ok(CliRun run) {
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private CliRun run(String line) {
        return NODE.run((line + " -n " + namespace).split(" "));
    }

    private CliRun apply(String kind, String name, String spec) {
        return ok(
                NODE.runWith(
                        "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec),
                        "apply",
                        "-",
                        "-n",
                        namespace,
                        "--allow-data-loss",
                        kind + "/" + name));
    }

    private static void awaitClean(String name) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    JsonNode partition =
                            NODE.run("describe", "Stream/" + name)
                                    .json()
                                    .at("/status/partitions/0");
                    assertThat(
                                    List.of(
                                            partition.path("compactedTo"),
                                            partition.path("tombstonesRemovedTo")))
                            .containsOnly(partition.get("committedEnd"));
                });
    }

    private static Map<String, String> table(HadronClient client) {

        Map<String, String> prices = new TreeMap<>();
        try (Reader reader = client.reader("prices").from(StartAt.first()).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(100));
                if (message != null && message.isTombstone()) {
                    prices.remove(message.keyText());
                } else if (message != null) {
                    prices.put(message.keyText(), message.valueText());
                }
            }
        }
        return prices;
    }

    @Test
    void theGuideWorks() throws IOException {
        String[] parts =
                Files.readString(Path.of("../../docs/guide/compaction.md")).split("```\\w*\n");
        String printed = "";
        for (String line : parts[1].split("\n")) {
            printed = ok(NODE.run(line.substring("hadron ".length()).split(" "))).out();
        }
        assertThat(printed).isEqualTo(parts[3]);
        NODE.apply(parts[5]);
        assertThat(
                        Files.readString(
                                Path.of(
                                        "src/test/java/io/hadron/system/commands/CompactionTest.java")))
                .containsIgnoringWhitespaces(parts[7]);
        try (HadronClient client = NODE.client()) {
            assertThat(table(client)).isEqualTo(Map.of("sku-8", "4.20"));
            ok(
                    NODE.runWith(
                            parts[5].replaceAll("10m|1d", "1s"),
                            "apply",
                            "-",
                            "--allow-data-loss",
                            "Stream/prices"));
            awaitClean("prices");
            assertThat(table(client)).isEqualTo(Map.of("sku-8", "4.20"));
        }
        assertThat(NODE.run("peek", "prices", "--last", "9", "-o", "table").out())
                .isEqualTo("default/prices/0/4  sku-8  4.20\n");
        assertThat(NODE.run("describe", "Stream/prices", "-o", "table").out())
                .contains("COMPACTED TO");
    }

    @Test
    void aStreamInUseIsCompacted() {
        apply("Stream", "s", "");
        apply("Group", "held", "stream: s, ordering: key");
        ok(run("pub s --key a first"));
        ok(run("pub s --key b --after 1h delayed"));
        ok(run("pub s keyless"));
        ok(run("pub s --key-separator : a:second b:old b: a:third"));
        assertThat(run("group next held --nack 1ms").out()).contains("first");
        assertThat(apply("Stream", "s", HASTY).out()).contains("skips replaced messages");
        awaitClean(stream);

        for (String start : List.of("--from first", "--from 2", "--from 1h", "--last 3")) {
            assertThat(run("peek s --format %o=%v, " + start).out())
                    .as(start)
                    .isEqualTo("3=keyless,6=,7=third,");
        }
        for (int offset : List.of(1, 2, 4)) {
            assertThat(
                            run("explain " + stream + "/0/" + offset + " --group held")
                                    .json()
                                    .path("reason")
                                    .asText())
                    .isEqualTo("REMOVED");
        }
        assertThat(run("sub s --group held --count 3 --format %o,").out().split(","))
                .containsExactlyInAnyOrder("3", "6", "7");
        assertThat(run("group describe held").json().findPath("skipped").asInt()).isPositive();
        apply("Group", "fresh", "stream: s");
        assertThat(run("group describe fresh").json().path("lag").asInt()).isEqualTo(3);
        assertThat(run("explain " + stream + "/0/7 --group fresh").out())
                .contains("at most 3 records before it");
    }

    @Test
    void recordsNeedAKeyAndNoDelay() {
        ok(run("stream create s --compact"));
        for (String way : List.of("", " --atomic")) {
            assertThat(run("pub s v" + way).err()).contains("needs a key");
            assertThat(run("pub s v --key k --after 1m" + way).err()).contains("cannot be delayed");
        }
        for (String wrong : List.of("", " --key k v", " --key k --file -", " --key k --ndjson")) {
            assertThat(run("pub s --delete" + wrong).err()).contains("--delete needs --key");
        }
        assertThat(ok(run("peek s --values")).out()).isEmpty();
    }

    @Test
    void aDeadTombstoneGoesBackOnlyOnRequest() throws InterruptedException {
        ok(run("stream create s --compact"));
        ok(run("stream create letters"));
        apply("Group", "g", "stream: s, deadLetter: letters");
        ok(run("pub s --key k --delete"));
        try (HadronClient client = NODE.client();
                var _ =
                        client.subscription(stream, Codec.text())
                                .group("g")
                                .onTombstone(_ -> Outcome.reject("unwanted"))
                                .handle((_, _) -> Outcome.ack())) {
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(run("peek letters").out()).contains("unwanted"));
        }
        assertThat(run("dlq redrive g").err()).contains("add --to " + stream);
        ok(run("dlq redrive g --to " + stream));
        assertThat(run("peek s -o table").out().lines())
                .hasSize(2)
                .allMatch(line -> line.endsWith("k  (tombstone)"));
    }

    @Test
    void aGroupThatHoldsATombstoneIsNamedUntilItHasFinishedIt() {
        apply("Stream", "s", QUICK);
        apply("Group", "cache", "stream: s");
        ok(run("pub s --key a 1"));
        ok(run("sub s --group cache --count 1"));
        ok(run("pub s --key a --delete"));
        ok(run("pub s --key b 1"));

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(run("group describe cache").err())
                                .contains("cache holds at least 1 record of " + stream));

        assertThat(ok(run("sub s --group cache --count 2 --format %k,")).out().split(","))
                .containsExactlyInAnyOrder("a", "b");
        awaitClean(stream);
        assertThat(run("group describe cache").err()).doesNotContain("holds");
    }

    @Test
    void onlyAGroupThatHasMissedTombstonesIsTold() {
        apply("Stream", "s", HASTY);
        List.of("slow", "unused").forEach(group -> apply("Group", group, "stream: s"));
        ok(run("pub s --key-separator : a:1 b:1 c:1"));
        ok(run("sub s --group slow --count 3"));
        ok(run("pub s --key a --delete"));
        ok(run("pub s --key b --delete"));
        ok(run("pub s --key c 2"));
        awaitClean(stream);
        ok(run("sub s --group unused --count 1"));

        CliRun slow = run("group describe slow");
        assertThat(slow.json().findPath("skipped").asInt()).isEqualTo(2);
        assertThat(slow.err()).contains("removed tombstones");
        assertThat(run("group describe unused").json().findPath("skipped").asInt()).isZero();
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(run("doctor").out())
                                .contains(
                                        "slow fell more than tombstoneTime behind, and has missed 2 tombstones"));
        ok(run("group seek slow --to first"));
        assertThat(run("group describe slow").err()).doesNotContain("tombstones");
    }

    @Test
    void anUnreadTriggerIsNotReplaced() {
        apply("Stream", "s", QUICK);
        apply("Stream", "clock", QUICK);
        assertThat(
                        apply(
                                        "Pipeline",
                                        "p",
                                        "input: s, start: first, triggers: [order], stages: [{name: a}]")
                                .out())
                .contains("compaction waits for this pipeline");
        ok(run("pipeline pause p"));
        ok(run("pub s --key k --type order first"));
        ok(run("pub s --key k --type note second"));
        ok(run("pub clock --key k v"));
        awaitClean(namespace + "/clock");
        assertThat(run("peek s --format %v,").out()).isEqualTo("first,second,");
        ok(run("pipeline resume p"));
        awaitClean(stream);
        assertThat(run("peek s --format %v,").out()).isEqualTo("second,");
    }
}
