package io.hadron.system.commands;

import static io.hadron.fixtures.time.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
class DailyCommandsTest {
    private static final TestNode NODE = TestNode.shared();
    private static final String CSV =
            "id,note,at\n007,\"a, \"\"b\"\"\nc\",2001/01/01 00:47\nZürich,=1+1,1769846400\n";

    private final String namespace = NODE.namespace();
    private final String stream = namespace + "/orders";

    private String out(String... arguments) {
        CliRun run = NODE.run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private CliRun pub(byte[] input, String options) {
        return CliRun.at(NODE.url())
                .input(input)
                .run(("pub " + stream + " --create " + options).split(" "));
    }

    @Test
    void aMissingStreamIsCreatedByTheAdvisedCommand() {
        CliRun missing = NODE.run("peek", stream);

        assertThat(missing.err()).contains("UNKNOWN_STREAM", "hadron stream create NAME");
        out("stream", "create", stream);
        out("peek", stream);
    }

    @Test
    void aWrongFlagIsNotBlamedOnAFile() {
        CliRun run = NODE.run("stream", "create", stream, "--partitions", "20000");

        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err())
                .contains("partitions")
                .doesNotContain("file and line")
                .doesNotContainPattern("(?m)(^|create):\\d");
    }

    @Test
    void peekSaysWhenThereIsMore() {
        pub("x\n".repeat(10).getBytes(UTF_8), "");
        assertThat(NODE.run("peek", stream).err()).isEmpty();
        out("pub", stream, "y");

        CliRun cut = NODE.run("peek", stream, "--values");

        assertThat(cut.out().lines()).hasSize(10);
        assertThat(cut.err()).contains("there are more", "--to-end");
        assertThat(NODE.run("peek", stream, "--count", "10").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--csv", "--atomic"})
    void aWorkbookIsNotCutIntoLines(String options) {
        CliRun run = pub("PK\3\4\24\0[Content_Types].xml\n\1\2\n".getBytes(UTF_8), options);

        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("Office document", "--csv");
        assertThat(out("peek", stream)).isEmpty();
    }

    @Test
    void subEndsAtTheEnd() {
        out("stream", "create", stream, "-p", "3");
        assertThat(out("sub", stream, "--to-end")).isEmpty();
        CliRun.at(NODE.url()).input("x\n".repeat(3000).getBytes(UTF_8)).run("pub", stream);
        String[] asGroup = {"sub", stream, "--group", "export", "--create", "--to-end", "--values"};

        assertThat(out("sub", stream, "--to-end", "--values").lines()).hasSize(3000);
        assertThat(out(asGroup).lines()).hasSize(3000);
        assertThat(out(asGroup)).isEmpty();
    }

    @Test
    void createNeverChangesAStream(@TempDir Path folder) throws IOException {
        String document =
                CliRun.offline()
                        .run(
                                "stream",
                                "create",
                                stream,
                                "-p",
                                "3",
                                "--retention",
                                "7d",
                                "--dry-run",
                                "-o",
                                "yaml")
                        .out();
        assertThat(document).contains("time: 7d");
        out("apply", Files.writeString(folder.resolve("orders.yaml"), document).toString());
        out("stream", "create", stream, "-p", "3", "--retention", "7d");
        assertThat(NODE.run("stream", "create", stream, "-p", "4").code())
                .isEqualTo(ExitCode.CONFLICT);
        out("pub", stream, "a", "--create");
        assertThat(out("stream", "list", "-n", namespace, "-o", "table"))
                .contains("3 partitions", "kept 7d");
    }

    static Stream<byte[]> savedFiles() {
        String semicolons = CSV.replaceAll(",(?! )", ";");
        return Stream.of(
                CSV.getBytes(UTF_8),
                ("\uFEFF" + CSV.replace("\n", "\r\n")).getBytes(UTF_8),
                CSV.replaceAll(",(?! )", "\t").getBytes(StandardCharsets.UTF_16),
                ("\n" + CSV + ",,\n \n").getBytes(UTF_8),
                CSV.replace('\n', '\r').getBytes(UTF_8),
                CSV.replaceAll(",(?! )", ", ").getBytes(UTF_8),
                CSV.replaceAll("(?<!\")\n", ",\n").getBytes(UTF_8),
                semicolons.strip().getBytes(UTF_8),
                ("sep=;\n" + semicolons).getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("savedFiles")
    void csvRowsBecomeObjectsOfTexts(byte[] file) {
        CliRun run = pub(file, "--csv --key-field ID --time-field At");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(out("peek", stream, "--format", "%k %D %v\\n").lines())
                .containsExactly(
                        "007 2001-01-01T00:47:00Z {\"id\":\"007\",\"note\":\"a, \\\"b\\\"\\nc\",\"at\":\"2001/01/01 00:47\"}",
                        "Zürich 2026-01-31T08:00:00Z {\"id\":\"Zürich\",\"note\":\"=1+1\",\"at\":\"1769846400\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a,b~1,2~3       | --csv             | line 3: the row has 1 column,
                    Title~a,b~1,2   | --csv --skip-lines 0 | --skip-lines
                    t~01/02/2026    | --csv --time-field t | --time-format
                    Title~Sub~a~1   | --csv --key-field a | --skip-lines
                    a,a~1,2         | --csv             | twice
                    a,b~1,"2~3,4    | --csv             | line 2: not CSV
                    {"k":1}~{"j":2} | --key-field k     | line 2: there is no field k among [j]
                    {"k":[1]}       | --key-field k     | an object or an array
                    {"t":20260131}  | --time-field t    | write a date as
                    a:1~b           | --key-separator : | line 2: the key separator
                    """)
    void aBadLineIsNamed(String lines, String options, String message) {
        CliRun run = pub(lines.replace('~', '\n').getBytes(UTF_8), options);
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"20.12.2026,''", "20 Dec 2026,''", "12/20/2026,--time-format M/d/yyyy"})
    void writtenDatesAreRead(String date, String options) {
        CliRun run =
                pub(
                        ("Title\nt\n" + date).getBytes(UTF_8),
                        "--csv --skip-lines 1 --time-field t " + options);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(out("peek", stream, "--format", "%D")).isEqualTo("2026-12-20T00:00:00Z");
    }

    @Test
    void keysComeFromTheData() {
        out("pub", stream, "--create", "--key-field", "user.id", "{\"user\": {\"id\": 1.10}}");
        out("pub", stream, "--key-separator", "\\t", "k\ta\tb");
        assertThat(out("peek", stream, "--format", "%k;")).isEqualTo("1.10;k;");
        assertThat(out("sub", stream, "--from", "first", "--count", "2", "--values"))
                .isEqualTo("{\"user\": {\"id\": 1.10}}\na\tb\n");
        assertThat(CliRun.at(NODE.url()).onTerminal().run("peek", stream).out())
                .startsWith(stream + "/0/");
        assertThat(NODE.run("peek", stream, "--format", "json").code()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void oneMessageIsNackedRejectedRedrivenAndAcked() throws IOException {
        String group = namespace + "/billing";
        out("pub", stream, "a", "--create");
        out("stream", "create", namespace + "/letters");
        NODE.apply(
                "{kind: Group, metadata: {namespace: "
                        + namespace
                        + ", name: billing}, spec: {stream: orders, deadLetter: letters}}");
        assertThat(out("group", "next", group, "--format", "%v%a")).isEqualTo("a1");
        assertThat(out("group", "next", group, "--format", "%v%a", "--nack", "1ms"))
                .isEqualTo("a2");
        assertThat(out("group", "next", group, "--format", "%v%a", "--reject", "no money"))
                .isEqualTo("a3");
        await().until(() -> out("dlq", "show", group).contains("no money"));
        out("dlq", "redrive", group);
        assertThat(out("group", "next", group, "--format", "%v%a", "--ack")).isEqualTo("a1");
        assertThat(NODE.run("group", "next", group, "--timeout", "1s").code())
                .isEqualTo(ExitCode.UNAVAILABLE);

        String labels = "namespace=\"" + namespace + "\",stream=\"orders\"} ";
        assertThat(metrics())
                .contains(
                        "hadron_stream_dead_letters_total{" + labels + "1.0",
                        "hadron_stream_records_total{direction=\"in\"," + labels + "2.0",
                        "hadron_stream_size_bytes{" + labels)
                .doesNotContain("size_bytes{" + labels + "0.0");
        assertMonitoringNamesRealMetrics();
    }

    private static String metrics() throws IOException {
        try (InputStream page =
                URI.create("http://127.0.0.1:" + NODE.httpPort() + "/metrics")
                        .toURL()
                        .openStream()) {
            return new String(page.readAllBytes(), UTF_8);
        }
    }

    private static void assertMonitoringNamesRealMetrics() throws IOException {
        assertThat(NODE.run("peek", "missing").code()).isEqualTo(ExitCode.NOT_FOUND);
        String files =
                Files.readString(Path.of("../../deploy/prometheus/alerts.yaml"))
                        + Files.readString(Path.of("../../deploy/grafana/hadron.json"));
        // A single node has no peers. PipelineGaugesTest checks the metrics of stages, TlsNodeTest
        // those of a secured node, LinkTest those of mirrors, TierCommandsTest those of the tier,
        // and HeldRecordsTest those of retention.
        assertThat(metrics().lines().map(line -> line.split("[ {]")[0]).distinct())
                .containsAll(
                        Pattern.compile(
                                        "hadron_(?!peer_up|tls_|auth_stale|mirror_|stage_|pipeline_|schedule_|tier_|retention_)\\w+")
                                .matcher(files)
                                .results()
                                .map(MatchResult::group)
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "topic create a,stream create",
        "consume a,hadron sub",
        "sub a --from-beginning,--from first",
        "stream info a,describe",
        "sub a -g b --from first,group seek"
    })
    void wordsOfOtherToolsGetAHint(String line, String hint) {
        CliRun run = CliRun.offline().run(line.split(" "));
        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(hint);
    }
}
