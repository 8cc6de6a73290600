package io.hadron.worker.job;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.job.JobStreams;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import io.hadron.worker.context.TieredInput;
import io.hadron.worker.report.Activity;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives a job one task for each record that a stream has at the listing, partition by partition.
 */
final class StreamSource implements Source {
    static final String NAME = "stream";

    /** Small values travel in their tasks, since reading one record costs a whole batch. */
    private static final int INLINE_BYTES = 4 << 10;

    private static final int ALL_INLINE_BYTES = 12 << 20;
    private static final String INLINE = "=";
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final HadronClient client;
    private final String stream;
    private final JobStreams streams;
    private final Activity activity;

    StreamSource(JobStreams streams, Activity activity) {
        this.activity = activity;
        this.streams = streams;
        client = streams.client();
        stream = streams.job().namespace() + "/" + streams.job().spec().reads();
    }

    /**
     * The id of a split is {@code PARTITION/OFFSET}. Its data is the value, or the id of the
     * stream.
     */
    @Override
    public void list(Splits found) {
        StreamMetadata input = client.admin().metadata(List.of(stream)).getFirst();
        long streamId = input.id();
        int room = ALL_INLINE_BYTES;
        for (PartitionOffsets range : client.admin().offsets(stream, StartAt.first())) {
            try (Reader reader =
                    client.reader(stream).streamId(streamId).partitions(range.partition()).open()) {
                for (Message record = next(reader);
                        record != null && record.offset() < range.committedEnd();
                        record = next(reader)) {
                    if (input.compacted() && record.isTombstone()) {
                        continue;
                    }
                    ByteBuffer value = record.valueBuffer();
                    int size = value == null ? 0 : value.remaining();
                    boolean inline = size <= Math.min(INLINE_BYTES, room);
                    room -= inline ? size : 0;
                    String data =
                            inline
                                    ? INLINE + Base64.getEncoder().encodeToString(valueOf(record))
                                    : Long.toString(streamId);
                    found.add(Split.of(record.partition() + "/" + record.offset(), data, size));
                }
            }
        }
    }

    @Override
    public InputStream open(Split split) {
        return new ByteArrayInputStream(
                split.data().startsWith(INLINE)
                        ? Base64.getDecoder().decode(split.data().substring(INLINE.length()))
                        : fetch(split));
    }

    private byte[] fetch(Split split) {
        String[] place = split.id().split("/", 2);
        long offset = Long.parseLong(place[1]);
        String gone =
                "The record was removed from "
                        + stream
                        + " after the listing. Keep the stream, with a retention and a compactAfter longer than the job.";
        try (Reader reader =
                client.reader(stream)
                        .streamId(Long.parseLong(split.data()))
                        .partitions(Integer.parseInt(place[0]))
                        .from(StartAt.offset(offset))
                        .withAddressed(true) // a listing below feature level 20 has them too
                        .bufferBytes(64 << 10)
                        .open()) {
            Message record = next(reader);
            if (record == null || record.offset() != offset) {
                throw new Fatal(gone);
            }
            byte[] value = valueOf(record);
            if (value.length != split.size()) {
                throw new Fatal(
                        "A forced recovery of "
                                + stream
                                + " has given the listed offset to another record. Run the job again.");
            }
            return value;
        } catch (HadronException.OutOfRange | HadronException.NotFound e) {
            throw new Fatal(gone, e);
        }
    }

    /** An outage of the tier is no fault of the task, so it must not use up the attempts. */
    private @Nullable Message next(Reader reader) {
        Message record = TieredInput.next(reader, SILENCE, activity);
        return record != null ? record : streams.next(reader);
    }

    private static byte[] valueOf(Message record) {
        return Objects.requireNonNullElse(record.value(), new byte[0]);
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out) {
        throw new Fatal("Only a job can have source: stream.");
    }
}
