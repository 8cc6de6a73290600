package io.hadron.worker.load;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.Owned;
import io.hadron.operations.Json;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.NewJob;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.plugin.PluginRow;
import io.hadron.operations.plugin.Use;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.StageFactory;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.hadron.worker.program.FakeContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class PluginsTest {
    private static final String PIPELINE =
            """
            {kind: Stream, metadata: {name: in}}
            ---
            {kind: Stream, metadata: {name: out}}
            ---
            {kind: Account, metadata: {name: crm}, spec: {secrets: {key: crm-key}}}
            ---
            kind: Pipeline
            metadata: {name: flow}
            spec: {input: in, stages: [{name: work, timeout: 5m, outputs: [{name: out, stream: out}]}]}
            ---
            {kind: Connector, metadata: {name: handler}, spec: {stage: flow/work, run: code, account: crm}}
            """;
    private static final Path EXAMPLE = Path.of("../../examples/plugin");

    @AutoClose private static final TestCluster CLUSTER = TestCluster.start();
    @AutoClose private final Tenant tenant = CLUSTER.namespace();
    private final Pushes pushes = new Pushes(tenant.client(), tenant.name());
    private final Documents documents = new Documents(tenant.client().admin(), tenant.name());

    private Worker worker(String name) {
        return tenant.worker(tenant.options(name).allowPushed(true));
    }

    private Catalog catalog(Path... jars) {
        Catalog catalog =
                new Catalog(tenant.client(), tenant.name(), List.of(), List.of(jars), true);
        catalog.update(documents.all());
        return catalog;
    }

    private static Code find(Catalog catalog, Use use, String name) {
        return catalog.find(use, CodeRef.parse(name), _ -> {});
    }

    private void publish(String stream, String value) {
        try (Publisher publisher =
                tenant.client()
                        .publisher(stream.contains("/") ? stream : tenant.name() + "/" + stream)) {
            publisher.publish(Event.record(null, value));
        }
    }

    private void publishUntil(String output, AtomicInteger numbers) {
        await(
                "the output " + output,
                () -> {
                    boolean arrived = tenant.values("out").contains(output);
                    for (int i = 0; i < 10; i++) {
                        publish("in", "n" + numbers.getAndIncrement());
                    }
                    return arrived;
                });
    }

    private PluginRow listed() {
        return PluginOperations.list(pushes, tenant.name()).getFirst();
    }

    @Test
    void aNewVersionTakesOverUnderLoadAndNoTaskIsLostOrMixed() throws Exception {
        pushes.push("code", Pushes.jar("a", Samples.Stamp.class));
        tenant.apply(PIPELINE);
        List<Worker> workers = List.of(worker("w1"), worker("w2"));
        publish("in", "hold");
        await("a running task", () -> Files.exists(tenant.files().resolve("gate")));
        AtomicInteger numbers = new AtomicInteger(1);
        publishUntil("aa", numbers);
        pushes.push("code", Pushes.jar("b", Samples.Stamp.class));
        publishUntil("bb", numbers);
        int sent = numbers.get();
        Files.delete(tenant.files().resolve("gate"));

        await("all outputs", () -> tenant.records("out").size() >= sent);
        List<Message> outputs = tenant.records("out");
        assertThat(outputs).extracting(Message::keyText).hasSize(sent).doesNotHaveDuplicates();
        assertThat(outputs).extracting(Message::valueText).containsOnly("aa", "bb");
        assertThat(outputs)
                .filteredOn(output -> "hold".equals(output.keyText()))
                .extracting(Message::valueText)
                .containsExactly("aa");
        assertThat(
                        workers.stream()
                                .flatMap(worker -> worker.report().work().stream())
                                .mapToLong(Report.Work::records)
                                .sum())
                .isEqualTo(sent);
    }

    @Test
    void onlyWorkersThatAllowItRunPushedCodeAndAStoppingOneFinishesItsTask() throws Exception {
        pushes.push("code", Pushes.jar("a", Samples.Stamp.class));
        tenant.apply(PIPELINE);
        publish("in", "hold");
        Worker careful = tenant.worker("careful", 1);
        await(
                "the refusal",
                () ->
                        careful.report().work().stream()
                                .anyMatch(work ->
                                        work.health() == Report.Health.REFUSED
                                                && work.error().contains("--allow-pushed")));
        assertThat(tenant.files()).isEmptyDirectory();

        Worker willing = worker("willing");
        await("a running task", () -> Files.exists(tenant.files().resolve("gate")));
        Thread stop = Thread.ofVirtual().start(willing::close);
        await("the drain", () -> willing.report().state() == Report.State.DRAINING);
        Files.delete(tenant.files().resolve("gate"));
        stop.join();
        await("the output", () -> tenant.values("out").equals(List.of("aa")));
    }

    @Test
    void aPausedHandlerWaitsAndAFatalFailureRejectsWithoutTheSecret() throws Exception {
        Files.writeString(tenant.secrets().resolve("crm-key"), "open-sesame");
        pushes.push("code", Pushes.jar("a", Samples.Stamp.class));
        tenant.apply(PIPELINE);
        pushes.admin().pause(tenant.document("handler").group());
        publish("in", "leak");
        Worker worker = worker("w1");
        await("some reports", () -> tenant.reports().size() > 4);
        assertThat(worker.report().work().getFirst().counters()).isEmpty();

        pushes.admin().resume(tenant.document("handler").group());
        Supplier<String> timeline =
                () ->
                        pushes.admin()
                                .pipelines()
                                .instance(
                                        tenant.name() + "/flow",
                                        "0/" + tenant.records("in").getFirst().offset())
                                .toString();
        await("the rejection", () -> timeline.get().contains("wrong key"));
        assertThat(timeline.get() + worker.report())
                .doesNotContain("open-sesame")
                .contains("rejected=1");
    }

    @Test
    void aSecretThatAHandlerLacksParksTheConnectorAndNotItsTask() throws Exception {
        pushes.push("code", Pushes.jar("a", Samples.Stamp.class));
        tenant.apply(PIPELINE);
        publish("in", "leak");
        Worker worker = worker("w1");
        await(
                "the parking",
                () -> {
                    publish("in", "leak"); // the state lasts only until the handler opens again
                    return worker.report().toString().contains("PARKED");
                });
        assertThat(worker.report().work().getFirst().counters())
                .containsOnlyKeys("retried", "accountCalls");
    }

    @Test
    void aJarFansOutJoinsAndCompensates() throws Exception {
        pushes.push("code", Pushes.jar("a", Samples.Lines.class));
        Files.writeString(tenant.secrets().resolve("crm-key"), "open-sesame");
        tenant.apply(
                """
                {kind: Stream, metadata: {name: in}}
                ---
                {kind: Stream, metadata: {name: out}}
                ---
                {kind: Account, metadata: {name: crm}, spec: {secrets: {key: crm-key}}}
                ---
                kind: Pipeline
                metadata: {name: flow}
                spec:
                  input: in
                  stages:
                    - {name: split, outputs: [{name: lines, many: true}]}
                    - {name: number, each: split.lines, outputs: [{name: out}]}
                    - {name: join, dependencies: [number.out], outputs: [{name: out, stream: out}]}
                    - {name: undo, onFailure: [number], dependencies: [number.out], outputs: [{name: out, stream: out}]}
                """);
        for (String stage : List.of("split", "number", "join", "undo")) {
            tenant.apply(
                    "{kind: Connector, metadata: {name: %s}, spec: {stage: flow/%s, run: code, account: crm}}"
                            .formatted(stage, stage));
        }
        List.of("a\nb\nc", "", "a\nleak\nc").forEach(lines -> publish("in", lines));
        worker("w1");

        await("three results", () -> tenant.values("out").size() == 3);
        assertThat(tenant.values("out"))
                .contains("joined [0a, 1b, 2c]", "joined []")
                .anySatisfy(value ->
                        assertThat(value)
                                .contains("undone [0a, 2c]", "stage=number", "wrong key")
                                .doesNotContain("open-sesame"));
    }

    @Test
    @Tag("slow")
    void aProgramHandlesAStageOnceItsSecretExistsButNoLoop() throws Exception {
        pushes.push(
                "code",
                Pushes.bytes(
                        "read task; echo '{\"outputs\": {\"out\": {\"value\": \"'$PLUGIN_CONFIG_WORD'\"}}}'"));
        assertThatThrownBy(() -> tenant.apply(PIPELINE.replace("stream: out", "stream: in")))
                .isInstanceOf(HadronException.InvalidDdl.class);
        tenant.apply(
                PIPELINE.replace(
                        "run: code",
                        "run: code, rate: 50, config: {lines: true}, settings: {word: yes}"));
        publish("in", "a");
        Worker worker = worker("w1");
        await("the failure at open", () -> worker.report().toString().contains("crm-key"));
        assertThat(worker.report().work().getFirst().counters()).isEmpty();
        Files.writeString(tenant.secrets().resolve("crm-key"), "open-sesame");
        await("the output", () -> tenant.values("out").equals(List.of("yes")));
    }

    @Test
    void anInterruptedFirstPushIsListedUntilTheNextOneMendsIt() {
        assertThatThrownBy(() ->
                        pushes.push(
                                "code",
                                Pushes.bytes("true"),
                                _ -> {
                                    throw new CancellationException();
                                }))
                .isInstanceOf(CancellationException.class);
        assertThat(listed().form().toString()).isEqualTo("missing");
        pushes.push("code", Pushes.bytes("true"));
        assertThat(listed().form().toString()).isEqualTo("program");
    }

    @Test
    void interruptedAndConcurrentPushesLeaveWholeVersions() {
        byte[] large = Pushes.bytes("#".repeat(1_200_000));
        String first = pushes.push("code", Pushes.bytes("true"));
        PluginRow before = listed();
        assertThatThrownBy(() ->
                        pushes.push(
                                "code",
                                large,
                                _ -> {
                                    throw new CancellationException();
                                }))
                .isInstanceOf(CancellationException.class);
        assertThat(listed()).isEqualTo(before);

        String last =
                pushes.push(
                                "code",
                                large,
                                sent -> pushes.push("code", Pushes.bytes("echo " + sent)))
                        .sha256();
        assertThat(listed().sha256()).isEqualTo(last);
        assertThat(pushes.push("code", large, _ -> {}).changed()).isFalse();
        List<String> all = listed().versions().stream().map(PluginRow.Version::sha256).toList();
        assertThat(all).hasSize(5).startsWith(last).endsWith(first);
        try (Catalog catalog = catalog()) {
            all.forEach(version -> find(catalog, Use.JOB, "code@" + version).close());
        }
    }

    @Test
    @Tag("slow")
    void oldVersionsAreDroppedOnlyWhenNothingPinsThem() {
        pushes.push("code", Pushes.bytes("echo old"));
        String pinned = pushes.push("code", Pushes.bytes("echo pinned"));
        tenant.apply("{kind: Job, metadata: {name: j}, spec: {run: code, source: directory}}");
        IntStream.range(0, 5).forEach(i -> pushes.push("code", Pushes.bytes("echo " + i)));
        assertThat(listed().versions()).hasSize(6).last().asString().contains(pinned, "Job/j");

        pushes.admin().delete(List.of(pushes.ref("Job", "j")), true);
        pushes.push("code", Pushes.bytes("echo new"));
        assertThat(tenant.records(documents.all().getFirst().owned(Owned.CHUNKS))).hasSize(5);
        try (Catalog catalog = catalog()) {
            assertThatThrownBy(() -> find(catalog, Use.JOB, "code@" + pinned))
                    .hasMessageContaining("has no version");
        }
    }

    @Test
    void bytesWithAnotherHashAreNotRunAndAPushMendsThem() {
        String sha256 = pushes.push("code", Pushes.bytes("true"));
        Document plugin = documents.all().getFirst();
        publish(
                plugin.owned(Owned.VERSIONS),
                "{\"format\":1,\"sha256\":\""
                        + sha256
                        + "\",\"size\":4,\"jar\":false,\"upload\":\"other\",\"first\":0,\"last\":0,\"pushedMs\":1}");
        try (Catalog catalog = catalog()) {
            assertThatThrownBy(() -> find(catalog, Use.JOB, "code"))
                    .hasMessageContaining("do not have the SHA-256");
            pushes.push("code", Pushes.bytes("true"));
            find(catalog, Use.JOB, "code").close();
            publish(plugin.owned(Owned.VERSIONS), "{\"format\":2}");
            assertThatThrownBy(() -> find(catalog, Use.JOB, "code"))
                    .hasMessageContaining("unknown format");
        }
    }

    @Test
    void aTypeIsFoundInAPushedOrGivenJarButShadowsNothing() throws IOException {
        assertThatThrownBy(() -> pushes.push("webhook", Pushes.bytes("true")))
                .hasMessageContaining("built-in");
        String aws = pushes.push("aws", Pushes.jar("a", Samples.Bucket.class));
        Path jar =
                Files.write(
                        tenant.files().resolve("aws.jar"), Pushes.jar("c", Samples.Bucket.class));
        try (Catalog catalog = catalog();
                Catalog given = catalog(jar);
                Code running = find(catalog, Use.SOURCE, "s3")) {
            assertThat(running.factory()).isInstanceOf(SourceFactory.class);
            assertThatThrownBy(() -> find(catalog, Use.SINK, "aws"))
                    .hasMessageContaining("source:s3");
            pushes.push("rival", Pushes.jar("b", Samples.Bucket.class));
            catalog.update(documents.all());
            given.update(documents.all());
            assertThat(running.outdated()).isFalse();
            assertThatThrownBy(() -> find(catalog, Use.SOURCE, "s3"))
                    .hasMessageContaining("[aws, rival]");
            find(catalog, Use.SOURCE, "s3@" + aws).close();
            find(given, Use.SOURCE, "s3").close();
        }
    }

    @Test
    @Tag("slow")
    void aVersionIsUnloadedAfterItsLastUse() throws Exception {
        pushes.push("code", Pushes.jar("a", Samples.Stamp.class));
        try (Catalog catalog = catalog()) {
            Code first = find(catalog, Use.STAGE, "code");
            Code second = find(catalog, Use.STAGE, "stamp");
            StageFactory factory = (StageFactory) first.factory();
            Context context = FakeContext.of(Map.of());
            first.close();
            first.close();
            assertThat(factory.open(context)).isNotNull();
            second.close();
            // A closed loader finds no resource.
            assertThatThrownBy(() -> factory.open(context))
                    .isInstanceOf(NullPointerException.class);
        }
    }

    @Test
    void aPushRunsNoCodeAndAWorkerNamesAFailureToLoad() throws IOException {
        pushes.push("code", Pushes.jar("a", Samples.Exploding.class));
        assertThat(System.getProperty("samples.loaded")).isNull();
        try (Catalog catalog = catalog()) {
            assertThatThrownBy(() -> find(catalog, Use.STAGE, "code"))
                    .isInstanceOf(Fatal.class)
                    .hasRootCauseMessage("no licence");
            assertThat(System.clearProperty("samples.loaded")).isEqualTo("yes");
        }
    }

    @Test
    @Tag("slow")
    void theExampleProgramDeliversEachNumberOnceOverTwoTurns() throws IOException {
        pushes.push("numbers", Files.readAllBytes(EXAMPLE.resolve("numbers")));
        tenant.apply(Files.readString(EXAMPLE.resolve("numbers.yaml")));
        worker("w1");
        await("the last number", () -> tenant.values("numbers").contains("12000"));
        assertThat(tenant.values("numbers"))
                .isEqualTo(IntStream.rangeClosed(1, 12_000).mapToObj(Integer::toString).toList());
    }

    @Test
    @Tag("slow")
    void aProgramGetsTheNameOfAFileFromTheStoreOfAJar() throws Exception {
        pushes.push("shelf", Pushes.jar("v", Samples.Shelf.class));
        pushes.push(
                "namer",
                Pushes.bytes(
                        "if [ $1 = run ]; then printf '%s=' \"$PLUGIN_INPUT\"; cat; else cat $2; fi\n"));
        worker("w1");
        Job job =
                JobOperations.submit(
                        pushes,
                        pushes.ref("Job", "names"),
                        new NewJob(Json.object().put("run", "namer").put("source", "shelf"))
                                .spec());
        await("the job's end", () -> job.status().hasEnded());
        JobStatus end = job.status();
        try (InputStream result =
                job.streams().open(Objects.requireNonNull(end.result(), end.row().toString()))) {
            assertThat(result).hasContent("top/a b.txt=v");
        }
    }
}
