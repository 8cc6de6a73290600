package io.hadron.operations.backup.run;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Call;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.MemoryStore;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** Backs one stream up into memory, and reads the points back. */
final class BackupRig implements Call {
    final MemoryStore store = new MemoryStore();
    final List<String> said = new CopyOnWriteArrayList<>();
    final String name;
    HadronClient client;
    BackupPlan plan;
    Duration clockAhead = Duration.ZERO;

    BackupRig(HadronClient client, String name, String spec) {
        this.client = client;
        this.name = name;
        this.plan = new BackupPlan(List.of("default/" + name), Duration.ofDays(7), null);
        define(spec);
    }

    void define(String spec) {
        admin().apply(
                        ChangeSet.of(
                                "test",
                                "{kind: Stream, metadata: {name: "
                                        + name
                                        + "}, spec: {"
                                        + spec
                                        + "}}"));
    }

    ObjectRef ref() {
        return new ObjectRef("Stream", "default", name);
    }

    long publish(Event event) {
        try (Publisher publisher = client.publisher(name)) {
            return publisher.publish(event).offset();
        }
    }

    long publish(String value) {
        return publish(Event.record(value, value));
    }

    BackupRun run(ObjectStore to) {
        return new BackupRun(this, () -> to, plan, () -> Instant.now().plus(clockAhead));
    }

    Manifest point() throws InterruptedException {
        return point(store);
    }

    Manifest point(ObjectStore to) throws InterruptedException {
        List<Manifest> made = new ArrayList<>();
        try (BackupRun run = run(to)) {
            run.once(made::add);
        }
        return made.getFirst();
    }

    Contents contents(Manifest point) {
        return Catalog.read(store).open(point).contents();
    }

    /** Returns the keys of all records in a point. */
    List<String> keys(Manifest point) {
        Catalog catalog = Catalog.read(store);
        List<Manifest> chain =
                ChainCheck.of(catalog, new Chain(point.lineage().chain(), point.point()))
                        .manifests();
        List<String> keys = new ArrayList<>();
        try (BatchCodec codec = new BatchCodec()) {
            BatchReader reader = new BatchReader(codec, 1 << 24);
            PointReader.check(
                            catalog, chain, contents(point).streams(), true, (_, _) -> {}, _ -> {})
                    .read(_ -> 0, (_, batches) -> addKeys(reader, batches, keys), _ -> {});
        }
        return keys;
    }

    private static void addKeys(BatchReader reader, ByteBuffer batches, List<String> keys) {
        BatchView batch = new BatchView();
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            reader.open(batch.wrap(batches, at));
            while (!batch.isControl() && reader.next()) {
                keys.add(
                        StandardCharsets.UTF_8
                                .decode(Objects.requireNonNull(reader.record().key()))
                                .toString());
            }
        }
    }

    @Override
    public HadronClient client() {
        return client;
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {
        said.add(text);
    }
}
