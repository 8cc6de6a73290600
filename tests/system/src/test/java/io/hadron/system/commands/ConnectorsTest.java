package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the text that the commands print for the documents of workers. */
@Tag("e2e")
class ConnectorsTest {
    private final TestNode node = TestNode.shared();
    private final String namespace = node.namespace();

    private String run(int code, String line) {
        CliRun run = node.run((line + " -o table -n " + namespace).split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run.err()).isEqualTo(code);
        return (run.out() + run.err()).replace(namespace, "NS").replaceAll(" +", " ");
    }

    @Test
    void onlyDescribeNamesOwnedObjects(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("hook.yaml");
        Files.writeString(
                file,
                """
                {kind: Stream, metadata: {name: lines}}
                ---
                {kind: Account, metadata: {name: crm}, spec: {endpoint: "http://127.0.0.1:8080", rate: 100}}
                ---
                {kind: Connector, metadata: {name: hook}, spec: {sink: webhook, input: lines, account: crm, ordering: key}}
                ---
                {kind: Job, metadata: {name: words}, spec: {run: wordcount, source: directory}}
                """);
        run(0, "apply -f " + file);
        assertThat(run(0, "get"))
                .contains(
                        "sink webhook, input lines",
                        "run wordcount, source directory",
                        "endpoint http://127.0.0.1:8080, rate 100")
                .doesNotContain("~hook~");
        assertThat(run(0, "describe connector hook"))
                .contains(
                        "owns Group/NS/connector~hook~",
                        "Connector NS/hook: HALTED",
                        "hadron worker run -n NS");
        assertThat(run(0, "describe job words"))
                .contains("owns Stream/NS/job~words~", "NOT_STARTED");
        assertThat(run(0, "connector pause --all"))
                .contains("NS hook PAUSED - 0 0 0", "hadron connector resume NS/hook");

        Files.writeString(file, "{kind: Stream, metadata: {name: lines}, spec: {partitions: 2}}");
        assertThat(run(0, "apply -f " + file))
                .contains("so Connector/NS/hook may get")
                .doesNotContain("~hook~", "pause it again");
        Files.writeString(file, "{kind: Stream, metadata: {name: lines}, spec: {type: OutTable}}");
        assertThat(run(4, "apply -f " + file))
                .contains("delete the connector first")
                .doesNotContain("~hook~");
        run(0, "delete Connector/hook Job/words --allow-data-loss");
    }
}
