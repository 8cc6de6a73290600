package io.hadron.operations.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The bytes of {@link Contents}: lines of JSON in gzip, so that no reader builds one large tree.
 */
final class ContentsCodec {
    private static final int MAX_BYTES = 128 << 20;
    private static final int MAX_LINE_BYTES = 8 << 20;
    private static final int MAX_LINE_TOKENS = 250_000;
    private static final int MAX_PARTITIONS = 10_000;
    private static final Pattern STREAM = Pattern.compile("[-a-z0-9]{1,63}/[-\\w.~]{1,249}");
    private static final Pattern NAME = Pattern.compile("[-\\w.~]{0,249}");

    private final List<String> selection = new ArrayList<>();
    private final List<SavedDocument> documents = new ArrayList<>();
    private final Map<Long, SavedStream> streams = new LinkedHashMap<>();
    private final Set<String> names = new HashSet<>();
    private final List<SavedProgress> progress = new ArrayList<>();
    private final Map<Integer, Attachment> attachments = new LinkedHashMap<>();

    private ContentsCodec() {}

    static byte[] encode(Contents contents) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new BufferedOutputStream(new GZIPOutputStream(bytes))) {
            write(out, contents.selection(), name -> line("selected").put("name", name));
            write(out, contents.documents(), ContentsCodec::json);
            write(out, contents.streams(), ContentsCodec::json);
            write(out, contents.progress(), ContentsCodec::json);
            write(out, contents.attachments(), ContentsCodec::json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static <T> void write(OutputStream out, List<T> items, Function<T, ObjectNode> json)
            throws IOException {
        for (T item : items) {
            Json.write(json.apply(item), out);
            out.write('\n');
        }
    }

    private static ObjectNode line(String type) {
        return Json.object().put("type", type);
    }

    private static ObjectNode json(SavedDocument document) {
        ObjectRef ref = document.ref();
        return line("document")
                .put("kind", ref.kind())
                .put("namespace", ref.namespace())
                .put("name", ref.name())
                .put("yaml", document.yaml())
                .put("paused", document.paused())
                .put("branch", document.branch())
                .put("revision", document.revision());
    }

    private static ObjectNode json(SavedStream stream) {
        ObjectNode line =
                line("stream")
                        .put("name", stream.name())
                        .put("id", stream.id())
                        .put("maxRecordBytes", stream.maxRecordBytes());
        ArrayNode items = line.putArray("partitions");
        for (SavedPartition partition : stream.partitions()) {
            ObjectNode item =
                    items.addObject()
                            .put("first", partition.first())
                            .put("end", partition.end())
                            .put("settledEnd", partition.settledEnd())
                            .put("proof", partition.proof())
                            .put("commonMark", partition.commonMark())
                            .put("lostOffsets", partition.lostOffsets());
            if (partition.start() > 0) {
                item.put("start", partition.start());
            }
            if (!partition.damaged().isEmpty()) {
                addBounds(item.putArray("damaged"), partition.damaged());
            }
        }
        return line;
    }

    private static ObjectNode json(SavedProgress progress) {
        ObjectNode line =
                line("progress")
                        .put("stream", progress.partition().stream())
                        .put("partition", progress.partition().partition())
                        .put("owner", progress.owner().name())
                        .put("name", progress.name())
                        .put("head", progress.head())
                        .put("metadata", progress.metadata());
        addBounds(line.putArray("unfinished"), progress.unfinished());
        return line;
    }

    private static void addBounds(ArrayNode bounds, OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            bounds.add(ranges.from(i)).add(ranges.to(i));
        }
    }

    private static OffsetRanges ranges(JsonNode node, String field, long end) {
        JsonNode bounds = node.path(field);
        OffsetRanges.Builder ranges = OffsetRanges.builder();
        long last = 0;
        for (int i = 0; i < bounds.size(); i += 2) {
            long from = bounds.path(i).asLong(-1);
            long to = bounds.path(i + 1).asLong(-1);
            Fields.require(
                    last <= from && from < to && to <= end, field + " offsets are out of order");
            ranges.add(from, to);
            last = to;
        }
        return ranges.build();
    }

    private static ObjectNode json(Attachment attachment) {
        Attachment.Subject subject = attachment.subject();
        ObjectNode line =
                line("attachment")
                        .put("kind", subject.kind().name())
                        .put("name", subject.name())
                        .put("number", attachment.number())
                        .put("chunks", attachment.chunks())
                        .put("bytes", attachment.bytes());
        if (subject.partition() != null) {
            line.put("stream", subject.partition().stream())
                    .put("partition", subject.partition().partition());
        }
        return line.set("facts", attachment.facts());
    }

    /** Reads contents whose text has at most {@code maxBytes}. */
    static Contents decode(String file, ByteBuffer bytes, long maxBytes) {
        ContentsCodec read = new ContentsCodec();
        try (InputStream in =
                new GZIPInputStream(
                        new ByteArrayInputStream(
                                bytes.array(), bytes.arrayOffset(), bytes.limit()))) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            byte[] chunk = new byte[16 << 10];
            long total = 0;
            for (int count = in.read(chunk); count > 0; count = in.read(chunk)) {
                total += count;
                if (total > maxBytes) {
                    throw OperationFailure.failed(
                            file
                                    + " has more than "
                                    + Figures.size(maxBytes)
                                    + " of documents and progress",
                            "save the streams to several destinations with --stream");
                }
                read.split(chunk, count, line);
            }
            Fields.require(line.size() == 0, "its contents end within a line");
        } catch (IOException | IllegalArgumentException e) {
            throw BadFile.damaged(file, e.getMessage());
        }
        return new Contents(
                read.selection,
                read.documents,
                List.copyOf(read.streams.values()),
                read.progress,
                List.copyOf(read.attachments.values()));
    }

    static Contents decode(String file, ByteBuffer bytes) {
        return decode(file, bytes, MAX_BYTES);
    }

    private void split(byte[] chunk, int count, ByteArrayOutputStream line) {
        int from = 0;
        for (int i = 0; i < count; i++) {
            if (chunk[i] == '\n') {
                line.write(chunk, from, i - from);
                add(Fields.parse(line.toString(StandardCharsets.UTF_8), MAX_LINE_TOKENS));
                line.reset();
                from = i + 1;
            }
        }
        line.write(chunk, from, count - from);
        Fields.require(line.size() <= MAX_LINE_BYTES, "a line of its contents is too long");
    }

    private void add(JsonNode line) {
        switch (Fields.text(line, "type")) {
            case "selected" -> selection.add(Fields.text(line, "name"));
            case "document" ->
                    documents.add(
                            new SavedDocument(
                                    new ObjectRef(
                                            Fields.text(line, "kind", NAME),
                                            Fields.text(line, "namespace", NAME),
                                            Fields.text(line, "name", NAME)),
                                    Fields.text(line, "yaml"),
                                    line.path("paused").asBoolean(),
                                    line.path("branch").asText(),
                                    line.path("revision").asLong()));
            case "stream" -> addStream(line);
            case "progress" -> addProgress(line);
            case "attachment" -> addAttachment(line);
            default -> throw new IllegalArgumentException("its contents have an unknown line");
        }
    }

    private void addStream(JsonNode line) {
        List<SavedPartition> partitions = new ArrayList<>();
        for (JsonNode item : line.path("partitions")) {
            partitions.add(
                    new SavedPartition(
                            Fields.number(item, "first"),
                            Fields.number(item, "end"),
                            Fields.number(item, "settledEnd"),
                            Fields.text(item, "proof"),
                            Fields.number(item, "commonMark"),
                            Fields.number(item, "lostOffsets"),
                            item.has("start") ? Fields.number(item, "start") : 0,
                            ranges(item, "damaged", Fields.number(item, "end"))));
        }
        Fields.require(partitions.size() <= MAX_PARTITIONS, "a stream has too many partitions");
        SavedStream stream =
                new SavedStream(
                        Fields.text(line, "name", STREAM),
                        Fields.number(line, "id"),
                        (int) Fields.number(line, "maxRecordBytes", 0, Integer.MAX_VALUE),
                        partitions);
        Fields.require(
                streams.put(stream.id(), stream) == null && names.add(stream.name()),
                "it lists a stream twice");
    }

    private void addAttachment(JsonNode line) {
        Attachment attachment =
                new Attachment(
                        new Attachment.Subject(
                                Attachment.Kind.valueOf(Fields.text(line, "kind", NAME)),
                                line.has("stream") ? partition(line) : null,
                                Fields.text(line, "name", NAME)),
                        (int) Fields.number(line, "number", 0, Integer.MAX_VALUE),
                        Fields.number(line, "chunks"),
                        Fields.number(line, "bytes"),
                        line.path("facts"));
        Fields.require(
                Json.texts(attachment.facts().path("streams")).stream()
                        .allMatch(STREAM.asMatchPredicate()),
                "an attachment names an invalid stream");
        Fields.require(
                attachments.put(attachment.number(), attachment) == null,
                "it lists an attachment twice");
    }

    private PartitionKey partition(JsonNode line) {
        SavedStream stream = streams.get(Fields.number(line, "stream"));
        if (stream == null) {
            throw new IllegalArgumentException("it has progress on a stream that it lacks");
        }
        int partition = (int) Fields.number(line, "partition", 0, stream.partitions().size() - 1L);
        return new PartitionKey(stream.id(), partition);
    }

    private void addProgress(JsonNode line) {
        PartitionKey partition = partition(line);
        long head = Fields.number(line, "head");
        progress.add(
                new SavedProgress(
                        partition,
                        SavedProgress.Owner.valueOf(Fields.text(line, "owner", NAME)),
                        Fields.text(line, "name"),
                        head,
                        ranges(line, "unfinished", head),
                        Fields.text(line, "metadata")));
    }
}
