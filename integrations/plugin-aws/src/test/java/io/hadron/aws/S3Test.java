package io.hadron.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.job.JobStreams;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Source;
import io.hadron.pluginfixtures.FakeContext;
import io.hadron.pluginfixtures.LocalWorkers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

@Tag("slow")
class S3Test {
    private final String bucket = Emulators.newName();
    private FakeContext context;
    @AutoClose private S3Client s3;

    @BeforeEach
    void createBucket() {
        context = Emulators.context(Emulators.moto(), "bucket", bucket);
        s3 = Bucket.open(context).client();
        s3.createBucket(create -> create.bucket(bucket));
    }

    private void put(String key, String text) {
        s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    private Map<String, String> objects(String prefix) {
        Map<String, String> all = new TreeMap<>();
        for (S3Object object :
                s3.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix)).contents()) {
            all.put(
                    object.key(),
                    s3.getObjectAsBytes(get -> get.bucket(bucket).key(object.key()))
                            .asUtf8String());
        }
        return all;
    }

    @Test
    void allPagesOfTheFolderAreReadAndDeletedWhateverTheNames() throws Exception {
        List<String> names = List.of("a b+c%20.txt", "sub/ü?#.txt", "z");
        names.forEach(name -> put("in/" + name, name));
        put("in/", "");
        put("in/empty", "");
        put("inner", "no");
        context.config.putAll(Map.of("path", "/in/", "settle", "0s", "after", "delete"));
        try (Source source = new S3SourceFactory().open(context)) {
            assertThat(context.drain(source)).isEqualTo(names);
        }
        assertThat(context.stored).allMatch(event -> Arrays.equals(event.key(), event.value()));
        assertThat(objects("")).containsOnlyKeys("in/", "inner");
    }

    @Test
    void anotherVersionIsNeitherReadNorDeleted() throws Exception {
        put("a", "old");
        try (FileStore store = new S3Store(context)) {
            List<FileStore.File> files = new ArrayList<>();
            store.list(files::add);
            FileStore.File old = files.getFirst();
            assertThat(store.open(old, 1)).hasContent("ld");
            put("a", "new");
            assertThatThrownBy(() -> store.open(old, 1)).isInstanceOf(FileStore.Changed.class);
            store.delete(old);
            assertThat(objects("")).containsValue("new");
            s3.deleteObject(delete -> delete.bucket(bucket).key("a"));
            store.delete(old);
            assertThatThrownBy(() -> store.open(old, 0)).isInstanceOf(FileStore.Changed.class);
        }
    }

    @Test
    void aRepeatedBatchReplacesOnlyAnObjectOfEqualContent() throws Exception {
        List<Message> batch = FakeContext.messages(Event.record("k", "a"), Event.record("k", "b"));
        try (Sink sink = new S3Sink(context)) {
            sink.write(batch, context);
            sink.write(batch, context);
            sink.write(batch.subList(0, 1), context);
        }
        assertThat(objects("default/sample/0/00000000000000000000-").values())
                .containsExactlyInAnyOrder("a\nb\n", "a\n");
    }

    @Test
    void aRecordThatIsNoLineNeedsNdjsonWhichPubReadsBack() throws Exception {
        Event event =
                Event.record(new byte[] {-1}, "a\n\"ü".getBytes(UTF_8))
                        .header("h", "1")
                        .header("h", new byte[] {-2})
                        .header("n", (String) null)
                        .timestamp(1_700_000_000_000L);
        try (Sink sink = new S3Sink(context)) {
            assertThatThrownBy(() -> sink.write(FakeContext.messages(event), context))
                    .isExactlyInstanceOf(Fatal.class)
                    .hasMessageContaining("ndjson");
        }
        context.config.put("format", "ndjson");
        try (Sink sink = new S3Sink(context)) {
            sink.write(FakeContext.messages(event), context);
        }
        assertThat(objects("").values())
                .map(EventJson::parse)
                .singleElement()
                .usingRecursiveComparison()
                .isEqualTo(event);
    }

    @Test
    void workersReadABucketFlushAnIdleSinkAndRunAJob(@TempDir Path secrets) throws Exception {
        put("in/b.txt", "to be\nor not\n");
        try (LocalWorkers workers = new LocalWorkers()) {
            Emulators.applyAccount(workers.hadron, Emulators.moto(), secrets);
            workers.hadron.applyYaml(
                    LocalWorkers.example("source: s3")
                            .replace("my-logs", bucket)
                            .replace("30s", "200ms")
                            .replace("poll:", "settle: 0s, poll:"));
            workers.start("w1", secrets);
            workers.records("lines", 2);
            put("in/a.txt", "to be");
            assertThat(workers.records("lines", 3))
                    .extracting(Message::valueText)
                    .containsExactlyInAnyOrder("to be", "or not", "to be");

            workers.hadron.applyYaml(
                    "{kind: Job, metadata: {name: words}, spec: {run: wordcount, source: s3, account: aws, config: {path: in, bucket: "
                            + bucket
                            + "}}}");
            JobStreams job =
                    new JobStreams(
                            workers.hadron, workers.document("words"), Duration.ofMinutes(1));
            workers.await(() -> job.marks().end() != null);
            assertThat(job.open(job.marks().end().result()))
                    .asString(UTF_8)
                    .containsIgnoringWhitespaces("\"to\":2", "\"not\":1");
            workers.await(() -> String.join("", objects("archive/").values()).lines().count() >= 3);
        }
    }
}
