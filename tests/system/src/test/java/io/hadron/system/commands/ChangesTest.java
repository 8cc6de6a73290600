package io.hadron.system.commands;

import static io.hadron.fixtures.time.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes and redrives that meet keys, delays and open instances. */
@Tag("e2e")
@Timeout(120)
class ChangesTest {
    private final TestNode node = TestNode.shared();
    private final String namespace = node.namespace();

    private CliRun with(String input, String... arguments) {
        return node.runWith(
                input,
                Stream.concat(Stream.of(arguments), Stream.of("-n", namespace))
                        .toArray(String[]::new));
    }

    private CliRun run(String... arguments) {
        return with("", arguments);
    }

    private String apply(String kind, String name, String spec) {
        CliRun run =
                with(
                        "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec),
                        "apply",
                        "-f",
                        "-");
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private void streams(String... names) {
        Stream.of(names).forEach(name -> apply("Stream", name, ""));
    }

    private void awaitInstances(int count) {
        await().until(() -> run("pipeline", "instances", "p").json().size() == count);
    }

    @Test
    void morePartitionsWarnOfOrder() {
        streams("in");
        apply("Group", "g", "stream: in, ordering: key");
        apply("Pipeline", "p", "input: in, ordering: key, stages: [{name: a}]");
        assertThat(apply("Stream", "in", "partitions: 2"))
                .contains("/g may get new messages of a key", "/p may get new messages of a key");
    }

    @Test
    void aStreamStaysWhileOpenInstancesNeedIt() {
        streams("in", "old");
        apply("Pipeline", "p", "input: in, stages: [{name: a, outputs: [{name: o, stream: old}]}]");
        run("pub", "in", "v");
        awaitInstances(1);
        assertThat(apply("Pipeline", "p", "input: in, stages: [{name: b}]"))
                .contains("1 open instance will still need workers");
        CliRun refused = run("delete", "stream", "old", "--allow-data-loss");
        assertThat(refused.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(refused.err()).contains("1 open instance of Pipeline/");
        run(
                "pipeline",
                "cancel",
                "p",
                run("pipeline", "instances", "p", "--open").json().path(0).path("id").asText());
        assertThat(run("delete", "stream", "old", "--allow-data-loss").code()).isZero();
    }

    @Test
    void theLettersOfAPipelineAreListedAndRedrivenOnce() {
        streams("in", "dead");
        apply(
                "Pipeline",
                "p",
                "input: in, deadLetter: dead, stages: [{name: a, retry: {maxAttempts: 1}}]");
        run("pub", "in", "v");
        run("pipeline", "work", "p", "a", "--count", "1", "--exec", "exit 1");
        await().until(() -> run("dlq", "list").json().path(0).path("toRedrive").asInt() == 1);
        assertThat(run("dlq", "show", "p").out()).contains("\"stage\"");
        assertThat(run("dlq", "redrive", "p").json().path("redriven").asInt()).isOne();
        assertThat(run("dlq", "redrive", "p").json().path("redriven").asInt(-1)).isZero();
        assertThat(run("pipeline", "instances", "p").json().findValuesAsText("state"))
                .containsExactly("RUNNING");
    }

    @Test
    @Tag("slow")
    void lettersThatFillTheLimitsOfTheirStreamAreRedriven() {
        apply("Stream", "in", "maxRecordSize: 16KiB");
        apply("Stream", "dead", "maxRecordSize: 100B");
        apply("Group", "g", "stream: in, deadLetter: dead");
        apply(
                "Pipeline",
                "p",
                "input: in, deadLetter: dead, stages: [{name: a, retry: {maxAttempts: 1}}]");
        String full = "x".repeat(16 << 10);
        run("pub", "in", full);
        run(
                Stream.concat(
                                Stream.of("pub", "in", "v"),
                                Stream.generate(() -> "-Hh=1").limit(1_000))
                        .toArray(String[]::new));
        run("pipeline", "work", "p", "a", "--count", "2", "--exec", "exit 1");
        run("group", "next", "g", "--reject", "no");
        run("group", "next", "g", "--reject", "no");
        await().until(() -> run("peek", "dead").lines().size() == 4);
        assertThat(run("dlq", "redrive", "p", "--to", "in").json().path("redriven").asInt())
                .isEqualTo(2);

        apply("Stream", "in", "maxRecordSize: 15KiB");
        assertThat(run("dlq", "redrive", "g").json().path("redriven").asInt()).isEqualTo(2);
        assertThat(run("peek", "in").out().split(full, -1)).hasSize(4);
    }

    @Test
    void aLetterThatNamesAnotherStreamIsKept() {
        streams("in", "dead", "other");
        apply("Group", "g", "stream: in, deadLetter: dead");
        run(
                "pub",
                "dead",
                "v",
                "-H",
                "hadron-dl-group=g",
                "-H",
                "hadron-dl-stream=" + namespace + "/other");
        assertThat(run("dlq", "redrive", "g").err()).contains("but the group consumes");
        assertThat(run("peek", "other").lines()).isEmpty();
    }
}
