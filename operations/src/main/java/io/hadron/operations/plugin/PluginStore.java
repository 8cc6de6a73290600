package io.hadron.operations.plugin;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.core.model.Owned;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.CatchUp;
import io.hadron.operations.work.Document;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The stored versions of one Plugin. Its document names the current version. */
public final class PluginStore {
    /** The field of a Plugin that lists the types of its current version. */
    static final String TYPES = "types";

    static final int CHUNK_BYTES = 512 << 10;

    /** The newest versions stay without a pin, since a concurrent push or fetch may need them. */
    static final int KEPT = 5;

    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final PublisherOptions SMALL =
            PublisherOptions.defaults().withBufferBytes(4 * CHUNK_BYTES);

    private final HadronClient client;
    private final String name;
    private final String chunks;
    private final String versions;

    public PluginStore(HadronClient client, Document plugin) {
        this.client = client;
        this.name = plugin.name();
        this.chunks = plugin.owned(Owned.CHUNKS);
        this.versions = plugin.owned(Owned.VERSIONS);
    }

    /** The types of the current version, in the form of {@link Use#type}. */
    public static List<String> types(Document plugin) {
        String types = plugin.spec().get(TYPES);
        return types == null || types.isEmpty() ? List.of() : List.of(types.split(",", -1));
    }

    /** The versions that can be fetched, newest first. */
    public List<PluginVersion> versions() {
        return List.copyOf(byOffset().reversed().values());
    }

    public Optional<PluginVersion> find(String sha256) {
        return versions().stream().filter(version -> version.sha256().equals(sha256)).findFirst();
    }

    /** Has only the last upload of equal files. */
    private NavigableMap<Long, PluginVersion> byOffset() {
        NavigableMap<Long, PluginVersion> found = new TreeMap<>();
        try (Reader reader = client.reader(versions).bufferBytes(CHUNK_BYTES).open()) {
            for (Message record = next(reader); record != null; record = next(reader)) {
                found.put(
                        record.offset(), PluginVersion.decode(String.valueOf(record.valueText())));
            }
        }
        long firstChunk = firstChunk();
        Set<String> newer = new HashSet<>();
        found.reversed()
                .values()
                .removeIf(version -> version.first() < firstChunk || !newer.add(version.sha256()));
        return found;
    }

    /** Stores a file. The version exists only after its last chunk. */
    void upload(PluginFile file, LongConsumer sent) throws IOException {
        String upload = UUID.randomUUID().toString();
        LongSummaryStatistics offsets = new LongSummaryStatistics();
        try (Publisher publisher = client.publisher(chunks, SMALL);
                InputStream in = file.open()) {
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES);
                    chunk.length > 0;
                    chunk = in.readNBytes(CHUNK_BYTES)) {
                offsets.accept(publisher.publish(Event.record(null, chunk).key(upload)).offset());
                sent.accept(Math.min(file.size(), offsets.getCount() * CHUNK_BYTES));
            }
        }
        PluginVersion version =
                new PluginVersion(
                        file.sha256(),
                        file.size(),
                        file.isJar(),
                        upload,
                        offsets.getMin(),
                        offsets.getMax(),
                        System.currentTimeMillis());
        try (Publisher publisher = client.publisher(versions, SMALL)) {
            publisher.publish(Event.record(null, version.encode()));
        }
        if (firstChunk() > version.first()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "later pushes of " + name + " have overtaken this one, which had no effect",
                    "Push again if this file is the newest.");
        }
    }

    /** Writes a version's bytes. Returns false if they do not have its SHA-256. */
    public boolean fetch(PluginVersion version, OutputStream out) throws IOException {
        MessageDigest digest = PluginFile.digest();
        long size = 0;
        try (Reader reader =
                client.reader(chunks)
                        .from(StartAt.offset(version.first()))
                        .bufferBytes(4 * CHUNK_BYTES)
                        .open()) {
            Message chunk;
            do {
                chunk = next(reader);
                if (chunk == null) {
                    return false;
                }
                byte[] bytes = version.upload().equals(chunk.keyText()) ? chunk.value() : null;
                if (bytes != null) {
                    size += bytes.length;
                    digest.update(bytes);
                    out.write(bytes);
                }
            } while (chunk.offset() < version.last() && size <= PluginFile.MAX_BYTES);
        }
        return HexFormat.of().formatHex(digest.digest()).equals(version.sha256());
    }

    /** Drops the versions and unfinished uploads before the oldest version that is needed. */
    void dropOld(Set<String> pinned) {
        long firstVersion = Long.MAX_VALUE;
        long firstChunk = Long.MAX_VALUE;
        int count = 0;
        for (Map.Entry<Long, PluginVersion> stored : byOffset().reversed().entrySet()) {
            if (++count <= KEPT || pinned.contains(stored.getValue().sha256())) {
                firstVersion = stored.getKey();
                firstChunk = Math.min(firstChunk, stored.getValue().first());
            }
        }
        if (count > KEPT) {
            client.admin().trim(versions, 0, firstVersion);
            client.admin().trim(chunks, 0, firstChunk);
        }
    }

    private long firstChunk() {
        return client.admin().offsets(chunks, StartAt.first()).getFirst().lowMark();
    }

    /** Returns null at the end of the stream. */
    private @Nullable Message next(Reader reader) {
        Message record = CatchUp.next(reader, SILENCE);
        if (record == null && !reader.caughtUp()) {
            throw new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    "the cluster has stopped sending the plugin " + name,
                    "Check hadron cluster status, and try again.");
        }
        return record;
    }
}
