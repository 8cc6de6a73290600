package io.hadron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTest {
    @Test
    void helpListsTheCommands() {
        CliRun help = CliRun.offline().run("--help");
        assertThat(help.code()).isZero();
        assertThat(help.err()).isEmpty();
        for (String command :
                List.of(
                        "demo",
                        "server",
                        "pub",
                        "sub",
                        "peek",
                        "plan",
                        "apply",
                        "get",
                        "describe",
                        "delete",
                        "wait",
                        "lint",
                        "group",
                        "dlq",
                        "explain",
                        "cluster",
                        "node",
                        "doctor",
                        "login",
                        "token",
                        "user",
                        "context",
                        "completion",
                        "bench",
                        "simulate",
                        "stream",
                        "tx",
                        "pipeline",
                        "topic",
                        "link",
                        "backup",
                        "package",
                        "test")) {
            assertThat(help.out()).containsPattern("(?m)^    " + command + " +[A-Z]");
        }
    }

    @Test
    void nothingAtAllShowsTheHelp() {
        assertThat(CliRun.offline().run().out()).startsWith("Usage: hadron");
    }

    @ParameterizedTest
    @CsvSource({
        "aply, Did you mean apply?",
        "grup, Did you mean group?",
        "pubb, Did you mean pub",
    })
    void unknownCommandsGetANearOne(String word, String hint) {
        CliRun run = CliRun.offline().run(word);
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("unknown command " + word).contains(hint);
    }

    @ParameterizedTest
    @CsvSource({
        "stream create orders --retention 7",
        "stream create orders --local-time 7",
        "job submit words --keep 7",
        "backup run --keep 7"
    })
    void aTimeThatDeletesDataNeedsItsUnit(String line) {
        CliRun run = CliRun.offline().run(line.split(" ", -1));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("has no unit; write 7d for days");
    }

    @Test
    void unknownOptionsGetANearOne() {
        CliRun run = CliRun.offline().run("pub", "orders", "--kye", "x");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err())
                .contains("unknown option --kye")
                .contains("Did you mean --key")
                .contains("hadron pub --help");
    }

    @ParameterizedTest
    @CsvSource({
        "get -o xml, 'table, json, yaml, ndjson'",
        "get --timeout 3x, not a duration",
        "peek orders --count many, is not a whole number",
        "get --timeout 0s, longer than 0",
        "get strems, Did you mean Stream?",
        "peek a/b/c, only a-z",
        "peek Shop/orders, namespace 'Shop'",
        "sub orders --from yesterday, first",
        "sub orders --count 0, --count",
        "sub orders --heartbeat 10ms, 100ms to 1m",
        "pipeline work fulfil pack --exec true --missed-beats 1, 2 to 100",
        "worker run --heartbeat 1m --missed-beats 16, at most 15m",
        "sub orders -g billing --from first, group seek default/billing --to first",
        "pub, missing required parameter",
        "explain orders -g billing, STREAM/PARTITION/OFFSET",
        "wait cluster --for deleted, cannot be deleted",
        "wait Stream/shop/orders --for whole, only a cluster can be whole",
        "group, needs a command",
        "--url http://x get, not hadron",
        "describe orders, is not an object",
        "demo --nodes 2, 1 node or 3",
        "node, needs a command",
        "node set 3, nothing to set",
        "node drain, missing required parameter",
        "node remove 3 --accept-loss, --yes",
        "cluster recover orders --leader 1, is not STREAM/PARTITION",
        "cluster recover orders/0, missing required option",
        "cluster recover --leader 1, no partition is named",
        "cluster recover orders/0 --all-lost --leader 1, exclude each other",
        "cluster audit --limit 0, at least 1",
        "pub a/orders x -n b, not in the namespace b",
    })
    void wrongUsageSaysWhatIsWrongAndWhatToDo(String line, String says) {
        CliRun run = CliRun.offline().run(line.split(" "));
        assertThat(run.code()).as(run.err()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains(says).doesNotContain("\tat ");
    }

    @Test
    void whatTheLauncherRunsIsNotRunHere() {
        CliRun run = CliRun.offline().run("server", "dev", "--port", "1");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("./hadron server dev --port 1");
    }

    @Test
    void aNodeThatIsNotThereIsUnavailable() {
        CliRun run = CliRun.offline().run("get", "--timeout", "200ms");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err())
                .contains("no node answers at hadron://127.0.0.1:1 (from HADRON_URL)")
                .contains("hadron server dev");
    }

    @Test
    void waitExpectsANodeThatIsNotThereYet() {
        CliRun run = CliRun.offline().run("wait", "cluster", "--timeout", "1s");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err())
                .contains("cluster is not ready after 1 s: no node answers at hadron://127.0.0.1:1")
                .doesNotContain("gave up", "trying for");
    }

    @Test
    void completionIsAShellScript() {
        CliRun run = CliRun.offline().run("completion", "bash");
        assertThat(run.code()).isZero();
        assertThat(run.out()).startsWith("#!").contains("complete -F").contains("redrive");
        assertThat(CliRun.offline().run("completion", "fish").code()).isEqualTo(2);
    }

    @Test
    void lintNeedsNoCluster() {
        CliRun run =
                CliRun.offline()
                        .input("kind: Stream\nmetadata: {name: orders}\nspec: {partitons: 3}\n")
                        .run("lint", "-f", "-");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("stdin:3: ").contains("did you mean 'partitions'?");
        assertThat(run.json().path("problems").path(0).path("code").asText())
                .isEqualTo("UNKNOWN_FIELD");
        assertThat(CliRun.offline().run("lint", "-f", "/nonexistent.yaml").code()).isEqualTo(1);
    }
}
