package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands plan, apply, get, describe, delete and wait. */
@Tag("e2e")
@Tag("slow")
class SchemaTest {
    private static final TestNode NODE = TestNode.shared();

    @TempDir private Path folder;

    @Test
    void applyingTwiceChangesNothing() throws IOException {
        String namespace = NODE.namespace();
        Files.writeString(folder.resolve("a.yaml"), TestNode.stream(namespace, "orders", 2));
        Files.writeString(
                folder.resolve("b.yml"),
                "kind: Group\nmetadata: {namespace: "
                        + namespace
                        + ", name: g}\nspec: {stream: orders}\n");
        JsonNode plan = NODE.run("plan", "-f", folder.toString()).json();
        assertThat(CliRun.fields(plan))
                .containsExactly("applied", "version", "summary", "changes", "problems");
        assertThat(plan.path("applied").asBoolean()).isFalse();
        assertThat(plan.path("summary").path("create").asInt()).isEqualTo(2);
        assertThat(CliRun.fields(plan.path("changes").path(0)))
                .containsExactly(
                        "action",
                        "object",
                        "kind",
                        "namespace",
                        "name",
                        "losesData",
                        "loss",
                        "fields");
        CliRun first = NODE.run("apply", "-f", folder.toString());
        assertThat(first.code()).as(first.err()).isZero();
        assertThat(first.json().path("applied").asBoolean()).isTrue();
        CliRun second = NODE.run("apply", "-f", folder.toString());
        assertThat(second.json().path("summary").path("none").asInt()).isEqualTo(2);
        assertThat(second.json().path("summary").path("create").asInt()).isZero();
        CliRun dry = NODE.run("apply", "--dry-run", "-o", "table", "-f", folder.toString());
        assertThat(dry.out())
                .isEqualTo(
                        "Plan: 0 to create, 0 to change, 0 to replace, 0 to delete, 2 unchanged.\n");
    }

    @Test
    void whatIsGotCanBeAppliedAgain() {
        String namespace = NODE.namespaceWithOrders();
        String yaml = NODE.run("get", "-n", namespace, "-o", "yaml").out();
        CliRun again = NODE.runWith(yaml, "apply", "-f", "-");
        assertThat(again.code()).as(again.err() + yaml).isZero();
        assertThat(again.json().path("summary").path("change").asInt()).isZero();
        JsonNode stream = NODE.run("get", "stream", namespace + "/orders").json();
        assertThat(CliRun.fields(stream))
                .containsExactly(
                        "kind",
                        "namespace",
                        "name",
                        "id",
                        "revision",
                        "branch",
                        "branchRevision",
                        "labels",
                        "spec");
        assertThat(stream.path("spec").path("partitions").asInt()).isEqualTo(3);
    }

    @Test
    void describeShowsPartitions() {
        String namespace = NODE.namespaceWithOrders();
        assertThat(NODE.run("wait", "Stream/" + namespace + "/orders").code()).isZero();
        JsonNode partition =
                NODE.run("describe", "Stream/" + namespace + "/orders")
                        .json()
                        .path("status")
                        .path("partitions")
                        .path(2);
        assertThat(CliRun.fields(partition))
                .containsExactly(
                        "partition",
                        "leader",
                        "term",
                        "serving",
                        "lowMark",
                        "committedEnd",
                        "sizeBytes",
                        "dormant");
        assertThat(partition.path("serving").asBoolean()).isTrue();
    }

    @Test
    void whatLosesDataMustBeNamed() {
        String namespace = NODE.namespaceWithOrders();
        String stream = "Stream/" + namespace + "/orders";
        CliRun refused = NODE.run("delete", stream);
        assertThat(refused.code()).isEqualTo(4);
        assertThat(refused.err()).contains("--allow-data-loss");
        assertThat(NODE.run("delete", "--allow-data-loss", stream).code()).isZero();
        assertThat(NODE.run("wait", stream, "--for", "deleted").code()).isZero();
        assertThat(NODE.run("delete", stream).code()).isEqualTo(3);
        assertThat(NODE.run("delete", stream, "--if-exists").code()).isZero();
    }

    @Test
    void branchesKeepOlderRevisionsAndOthersOut() {
        String namespace = NODE.namespace();
        String yaml = TestNode.stream(namespace, "s", 1);
        String more = TestNode.stream(namespace, "s", 2);
        String object = "Stream/" + namespace + "/s";
        assertThat(
                        NODE.runWith(
                                        yaml,
                                        "apply",
                                        "-f",
                                        "-",
                                        "--branch",
                                        "main",
                                        "--revision",
                                        "5")
                                .code())
                .isZero();
        assertThat(
                        NODE.runWith(
                                        more,
                                        "apply",
                                        "-f",
                                        "-",
                                        "--branch",
                                        "main",
                                        "--revision",
                                        "4")
                                .code())
                .isEqualTo(4);
        CliRun other = NODE.runWith(more, "apply", "-f", "-", "--branch", "dev", "--revision", "9");
        assertThat(other.code()).isEqualTo(4);
        assertThat(other.err()).contains("main").contains("--take-over");
        assertThat(
                        NODE.runWith(more, "plan", "-f", "-", "--branch", "dev", "--revision", "9")
                                .code())
                .isEqualTo(4);
        assertThat(NODE.run("delete", object, "--allow-data-loss").code()).isEqualTo(4);
        assertThat(NODE.run("delete", object, "--allow-data-loss", "--take-over").code()).isZero();
    }

    @Test
    void anObjectThatLeavesTheFilesOfItsBranchIsKeptOrPrunedOnRequest() {
        String namespace = NODE.namespace();
        String old = "Stream/" + namespace + "/old";
        assertThat(deploy(namespace, "old", "1").code()).isZero();
        CliRun refused = deploy(namespace, "new", "2");
        assertThat(refused.code()).isEqualTo(4);
        assertThat(refused.err()).contains(old, "--prune", "--keep");
        assertThat(deploy(namespace, "new", "2 --prune --keep").code()).isEqualTo(2);
        assertThat(deploy(namespace, "new", "2 --keep").code()).isZero();
        assertThat(deploy(namespace, "new", "3 --prune").err()).contains("--allow-data-loss");
        assertThat(NODE.run("get", old).code()).isZero();
        assertThat(deploy(namespace, "new", "3 --prune --allow-data-loss " + old).code()).isZero();
        assertThat(NODE.run("get", old).code()).isEqualTo(3);
    }

    /** Applies one stream as the whole of a branch that has the namespace's name. */
    private static CliRun deploy(String namespace, String stream, String revisionAndFlags) {
        return NODE.runWith(
                TestNode.stream(namespace, stream, 1),
                ("apply -f - --branch " + namespace + " --revision " + revisionAndFlags)
                        .split(" "));
    }

    @Test
    void allProblemsComeWithFileAndLine() throws IOException {
        Path bad =
                Files.writeString(
                        folder.resolve("bad.yaml"),
                        """
                        kind: Stream
                        metadata: {name: orders}
                        spec: {partitons: 3}
                        ---
                        kind: Strem
                        metadata: {name: x}
                        ---
                        kind: Group
                        metadata: {name: "a b"}
                        spec: {stream: nope}
                        """);
        for (String verb : new String[] {"plan", "apply", "lint"}) {
            CliRun run = NODE.run(verb, "-f", bad.toString());
            assertThat(run.code()).as(verb).isEqualTo(1);
            assertThat(run.err())
                    .contains(bad + ":3: ")
                    .contains("did you mean 'partitions'?")
                    .contains(bad + ":5: ")
                    .contains(bad + ":9: ");
        }
        assertThat(NODE.run("apply", "-f", bad.toString()).out()).isEmpty();
    }

    @Test
    void partitionsOnlyGrow() {
        String namespace = NODE.namespaceWithOrders();
        CliRun less = NODE.runWith(TestNode.stream(namespace, "orders", 1), "apply", "-f", "-");
        assertThat(less.code()).isEqualTo(1);
        assertThat(less.err()).contains("stdin:3").contains("PARTITIONS_ONLY_GROW");
        CliRun more =
                NODE.runWith(
                        TestNode.stream(namespace, "orders", 5), "apply", "-f", "-", "-o", "table");
        assertThat(more.out())
                .contains("~ change  Stream/" + namespace + "/orders")
                .contains("3 -> 5");
    }

    @Test
    void waitingHasAnEnd() {
        CliRun run = NODE.run("wait", "Stream/nowhere/orders", "--timeout", "2s");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("it does not exist");
        CliRun cluster = NODE.run("wait", "cluster", "--for", "whole");
        assertThat(cluster.code()).isZero();
        assertThat(CliRun.fields(cluster.json())).containsExactly("object", "state", "seconds");
    }

    @Test
    void linkedAndPackedDocumentsAreReadOnce() throws IOException {
        String yaml = TestNode.stream(NODE.namespace(), "orders", 2);
        Path volume = folder.resolve("volume");
        Path hidden = Files.createDirectories(volume.resolve("..2026_01_31"));
        Files.createSymbolicLink(
                volume.resolve("a.yaml"), Files.writeString(hidden.resolve("a.yaml"), yaml));
        Path link = Files.createSymbolicLink(folder.resolve("link"), volume);
        Path packed = folder.resolve("a.yaml.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(hidden.resolve("a.yaml"), out);
        }
        for (Path source : List.of(volume, link, packed)) {
            CliRun plan = NODE.run("plan", "-f", source.toString());
            assertThat(plan.code()).as(plan.err() + plan.out()).isZero();
            assertThat(plan.json().path("summary").path("create").asInt()).isEqualTo(1);
        }
    }

    @Test
    void aLongWaitNamesItsCause() {
        CliRun run = NODE.run("wait", "Stream/default/never", "--timeout", "3s");
        assertThat(run.err())
                .containsOnlyOnce("Waiting for Stream/default/never: it does not exist");
    }

    @Test
    void aPlanHasOneProblemForEachMistakeInTheOrderOfTheFile() {
        String yaml =
                """
                {kind: Group, metadata: {name: misspelled}, spec: {strem: broken}}
                ---
                {kind: Group, metadata: {name: misplaced}, stream: broken}
                ---
                {kind: Stream, metadata: {name: broken}, spec: {partitions: x}}
                ---
                {kind: Group, metadata: {name: sound}, spec: {stream: broken}}
                ---
                {kind: Group, metadata: {name: lost}, spec: {stream: absent}}
                """;
        JsonNode plan = NODE.runWith(yaml, "plan", "-f", "-", "-n", NODE.namespace()).json();
        assertThat(plan.path("problems"))
                .extracting(problem -> problem.path("line") + " " + problem.path("code").asText())
                .containsExactly(
                        "1 UNKNOWN_FIELD",
                        "3 UNKNOWN_FIELD",
                        "5 INVALID_VALUE",
                        "9 UNKNOWN_STREAM");
    }
}
