package io.hadron.worker.program;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageTask;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.Use;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Factory;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import io.hadron.plugin.Next;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
@Tag("slow")
class ProgramPluginTest {
    private final Path folder;
    @AutoClose private final Workspace workspace;
    private final Context context;
    private final List<Event> emitted = new ArrayList<>();
    private int maxRecordSize = 100 << 20;
    private final Emitter out =
            new Emitter() {
                @Override
                public void emit(Event record) {
                    emitted.add(record);
                }

                @Override
                public boolean full() {
                    return false;
                }

                @Override
                public int maxRecordSize() {
                    return maxRecordSize;
                }
            };

    ProgramPluginTest(@TempDir Path folder) {
        this.folder = folder;
        this.workspace = new Workspace(PluginFile.temporaryFolder());
        this.context =
                FakeContext.of(Map.of("pid", folder.resolve("pid").toString(), "a.b", "$(c) 'd'"));
    }

    private Factory factory(Use use, byte[] script) throws IOException {
        return new ProgramPlugin(
                        workspace, "p", Files.write(workspace.newFolder().resolve("p"), script))
                .factory(use, _ -> {});
    }

    private JobCode job(byte[] script) throws Exception {
        return ((JobFactory) factory(Use.JOB, script)).open(context);
    }

    private String run(String script) throws Exception {
        return text(job(bytes(script)).run(new ByteArrayInputStream(new byte[1 << 20]), out));
    }

    private Next read(String script) throws Exception {
        return ((SourceFactory) factory(Use.SOURCE, bytes(script)))
                .open(context)
                .read(Split.of("id", "data", 1), bytes("7"), out);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).strip();
    }

    @Test
    void aJobMapsItsInputAndCollectsFilesInOrder() throws Exception {
        assertThat(run("echo $1 $(wc -c)")).isEqualTo("run 1048576");
        assertThat(
                        text(
                                job(bytes("echo $1; shift; cat \"$@\""))
                                        .collect(List.of(bytes("a"), bytes("b")))))
                .isEqualTo("collect\nab");
    }

    @Test
    void settingsAndSecretsArriveAsTextButTheWorkersTokenDoesNot() throws Exception {
        assertThat(run("echo \"$PLUGIN_CONFIG_A_B $PLUGIN_ACCOUNT_REGION $PLUGIN_SECRET_X_KEY\""))
                .isEqualTo("$(c) 'd' north sesame");
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "echo \"[$HADRON_TOKEN]\"");
        builder.environment().put("HADRON_TOKEN", "token");
        assertThat(text(workspace.start(builder).getInputStream().readAllBytes())).isEqualTo("[]");
    }

    @Test
    void scriptsRunAsEditorsSaveThemAndNeedNoExecutableFolder() throws Exception {
        String script = "#!/usr/bin/env sh\r\nif true; then\r\necho fine\r\nfi\r\n";
        assertThat(run(script)).isEqualTo("fine");
        assertThat(run("\uFEFF" + script)).isEqualTo("fine");
        assertThat(text(job(script.getBytes(StandardCharsets.UTF_16)).collect(List.of())))
                .isEqualTo("fine");
        JobCode once = job(bytes("#!/bin/sh\nchmod -x \"$0\"; echo fine"));
        assertThat(text(once.collect(List.of())) + text(once.collect(List.of())))
                .isEqualTo("finefine");
        assertThatThrownBy(() -> run("#!/no/python\n"))
                .hasMessageContaining("lacks the interpreter /no/python");
    }

    @Test
    void aFailureOfTheProgramOrItsInputIsNoResult() {
        assertThatThrownBy(() -> run("echo half; echo broken >&2; exit 3"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("exit code 3");
        assertThatThrownBy(() -> run("exit 65")).isInstanceOf(Fatal.class);
        assertThatThrownBy(() -> run("head -c 104857601 /dev/zero"))
                .hasMessageContaining("100 MiB");
        assertThatThrownBy(() -> job(bytes("wc -c")).run(new PipedInputStream(), out))
                .hasMessageContaining("not connected");
    }

    @Test
    void aSourceMustEndWithAPositionAndWithSuccess() throws Exception {
        Next next =
                read(
                        "read a; read b; read c; echo '{\"delay\": \"5s\", \"checkpoint\": \"'$a$b$c'\"}'");
        assertThat(text(next.checkpoint()) + next.delay()).isEqualTo("id7dataPT5S");
        assertThatThrownBy(() -> read("echo '{\"checkpoint\": 1}'; echo '{\"value\": 2}'"))
                .hasMessageContaining("without a position");
        assertThatThrownBy(() -> read("echo '{\"done\": true}'; exit 1"))
                .hasMessageContaining("exit code 1");
        assertThatThrownBy(() -> read("echo '{\"done\": false}'"))
                .hasMessageContaining("must be true");
        assertThatThrownBy(() -> read("echo starting")).hasMessageContaining("wrong line");
    }

    @Test
    void aSinkGetsAndPrintsRecordsBeyondTheLineLimitOfStages() throws Exception {
        List<byte[]> values =
                List.of(
                        new byte[] {-1, 0},
                        bytes("a\nb"),
                        bytes("x".repeat(Program.MAX_LINE_BYTES + 1)));
        Sink sink = ((SinkFactory) factory(Use.SINK, bytes("[ $1 = write ] && cat"))).open(context);
        sink.write(
                values.stream()
                        .map(value -> StageTask.of(Event.record(null, value)).root())
                        .toList(),
                out);
        assertThat(
                        Arrays.deepEquals(
                                emitted.stream().map(Event::value).toArray(), values.toArray()))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "interrupt", "worker"})
    @EnabledOnOs(OS.LINUX)
    void childrenEndWithTheCallAndWithTheWorker(String end) throws Exception {
        Path pid = folder.resolve("pid");
        Thread call =
                Thread.ofVirtual()
                        .start(
                                new FutureTask<>(() ->
                                        run(
                                                "(sleep 600 & echo $! > \"$PLUGIN_CONFIG_PID\"); "
                                                        + (end.equals("exit")
                                                                ? ""
                                                                : "exec sleep 600"))));
        await("the child", () -> Files.exists(pid) && Files.size(pid) > 0);
        if (end.equals("interrupt")) {
            call.interrupt();
        } else if (end.equals("worker")) {
            workspace.close(); // only closes the pipe, as the death of the worker does
        }
        call.join();
        await(
                "the child's end",
                () -> !Files.exists(Path.of("/proc", Files.readString(pid).strip(), "exe")));
    }

    @Test
    void aResultSurvivesAReopenedOutputAndAnEndlessProgressBar() throws Exception {
        assertThat(run("echo a; head -c 34000000 /dev/zero >&2; echo b > /dev/stdout"))
                .isEqualTo("a\nb");
    }

    private void writeTwoRecords(String script) throws Exception {
        Message record = StageTask.of(Event.record(null, "a")).root();
        ((SinkFactory) factory(Use.SINK, bytes(script)))
                .open(context)
                .write(List.of(record, record), out);
    }

    @Test
    void aSinkMustReadItsWholeBatch() throws Exception {
        writeTwoRecords("read a; read b");
        assertThatThrownBy(() -> writeTwoRecords("read a"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("exit code 1");
        assertThatThrownBy(() -> writeTwoRecords("exit 65")).isInstanceOf(Fatal.class);
    }

    @Test
    void onlyASinkWithAnOutputMustPrintRecords() throws Exception {
        assertThatThrownBy(() -> writeTwoRecords("wc -l; echo OK"))
                .hasMessageContaining("wrong line");
        maxRecordSize = 0;
        writeTwoRecords("wc -l; echo OK");
        assertThat(emitted).isEmpty();
    }

    @Test
    void theChildOfAStoppedShellGetsItsTimeToCleanUp() throws Exception {
        Path busy = folder.resolve("pid");
        Thread call =
                Thread.ofVirtual()
                        .start(
                                new FutureTask<>(() ->
                                        run(
                                                """
                                                (
                                                    trap 'sleep 0.2; rm "$PLUGIN_CONFIG_PID"; exit' TERM
                                                    sleep 600 &
                                                    : > "$PLUGIN_CONFIG_PID"
                                                    wait
                                                ) > /dev/null 2>&1
                                                echo done
                                                """)));
        await("the child", () -> Files.exists(busy));
        long begun = System.nanoTime();
        call.interrupt();
        call.join();
        assertThat(
                        Files.notExists(busy)
                                || System.nanoTime() - begun >= TimeUnit.SECONDS.toNanos(5))
                .as("cleaned up, or had five seconds for it")
                .isTrue();
    }
}
