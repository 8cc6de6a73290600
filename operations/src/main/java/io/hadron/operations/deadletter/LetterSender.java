package io.hadron.operations.deadletter;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Receipt;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.Call;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RedriveAddress;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Checks dead letters, and sends them back. */
final class LetterSender implements AutoCloseable {
    /** The headers of an earlier redrive, and the id of the work. */
    private static final Set<String> RENEWED =
            Set.of(
                    WorkIds.HEADER,
                    DeadLetters.REDRIVEN_FROM,
                    ReservedHeaders.REDRIVES,
                    ReservedHeaders.ORIGINAL_ID,
                    ReservedHeaders.REDRIVEN_SUM,
                    RedriveAddress.HEADER);

    private final Call call;
    private final LetterOwner owner;
    private final @Nullable String target;
    private final RedriveAudience audience;
    private final RedrivenWork work;
    private final Originals originals;
    private final SentBefore sentBefore;
    private final InstanceReopener reopener;
    private final Allowance allowance;
    private final TreeMap<String, Publisher> publishers = new TreeMap<>();
    private final TreeMap<String, Publisher> compressors = new TreeMap<>();
    private final TreeMap<String, List<StreamMetadata>> streams = new TreeMap<>();
    private final TreeMap<String, String> goneStreams = new TreeMap<>();
    private final TreeMap<String, RepeatedTriggers> readers = new TreeMap<>();
    private @Nullable HadronException failedSearch;

    LetterSender(
            Call call,
            LetterOwner owner,
            RedriveOrder order,
            Allowance allowance,
            SentBefore sentBefore) {
        this.call = call;
        this.owner = owner;
        this.target = order.target();
        this.audience = new RedriveAudience(call, owner, order.allGroups());
        this.work = new RedrivenWork(call, audience::level);
        this.originals = new Originals(call.client(), allowance);
        this.allowance = allowance;
        this.reopener = new InstanceReopener(call, owner);
        this.sentBefore = sentBefore;
    }

    /**
     * Searches the target for the letters of a batch that had an attempt before. Returns false if
     * it needs more time.
     */
    boolean search(List<Message> attempted) {
        failedSearch = null;
        try {
            return attempted.isEmpty()
                    || sentBefore.search(
                            call, allowance, target == null ? owner.source() : target, attempted);
        } catch (HadronException e) {
            failedSearch = e;
            return true;
        }
    }

    /** Sends the letter back. Returns null if that was done before. */
    @Nullable CompletableFuture<?> send(Message letter, int attempt) {
        if (!owner.pipeline() || target != null) {
            return publish(letter, attempt);
        }
        if (wasPublished(letter, attempt)) {
            return null;
        }
        return switch (reopener.reopen(letter)) {
            case REOPENED -> CompletableFuture.completedFuture(true);
            case OUTDATED -> null;
            case UNSUPPORTED -> publish(letter, attempt);
        };
    }

    /** Tells whether an interrupted redrive has already published the letter. */
    private boolean wasPublished(Message letter, int attempt) {
        if (attempt > 1 && failedSearch != null) {
            throw failedSearch;
        }
        return attempt > 1 && sentBefore.contains(letter);
    }

    private @Nullable CompletableFuture<Receipt> publish(Message letter, int attempt) {
        String stream = target == null ? letter.header(DeadLetters.STREAM) : target;
        if (stream == null) {
            throw refused("its headers do not name the original stream; choose one with --to");
        }
        // Any client can publish to the dead-letter stream, so a header proves nothing.
        boolean known = owner.source().equals(letter.header(DeadLetters.STREAM));
        if (target == null && !known) {
            throw refused(
                    "it names the stream "
                            + DeadLetters.shortText(letter, DeadLetters.STREAM)
                            + ", but the "
                            + owner.kind()
                            + " consumes "
                            + owner.source()
                            + "; to send it anyway, choose a stream with --to");
        }
        String gone = goneStreams.get(stream);
        if (gone != null) {
            throw refused(gone);
        }
        Message whole = known || Originals.isWhole(letter) ? originals.wholeOf(letter) : null;
        if (whole == null) {
            throw refused(
                    "it does not contain the whole record, and the original no longer exists");
        }
        try {
            List<StreamMetadata> found =
                    streams.computeIfAbsent(stream, name -> call.admin().metadata(List.of(name)));
            if (target == null && found.stream().anyMatch(StreamMetadata::compacted)) {
                throw refused(
                        stream
                                + " is compacted, and the letter may follow a newer record of its key; to send it anyway, add --to "
                                + stream);
            }
            if (found.stream().anyMatch(StreamMetadata::outTable)) {
                throw refused(
                        stream
                                + " is an OutTable, and would drop the letter if it knows its id; choose another stream with --to, or move the group back with group seek");
            }
            if (wasPublished(letter, attempt)) {
                return null;
            }
            RepeatedTriggers pipelines =
                    readers.computeIfAbsent(
                            stream, name -> new RepeatedTriggers(call, owner, name));
            String reader =
                    audience.readerIn(stream, found.stream().anyMatch(StreamMetadata::compacted));
            pipelines.requireStart(whole);
            pipelines.warn(whole, reader != null);
            Event fresh = pipelines.withFreshId(event(letter, whole), letter, whole);
            // The client looks for the letter's name at the end, where only the work id may follow.
            Event event =
                    addressed(fresh, whole, stream, reader)
                            .header(DeadLetters.REDRIVEN_FROM, nameOf(letter));
            CompletableFuture<Receipt> receipt =
                    publishFitting(
                            publishers.computeIfAbsent(stream, call.client()::publisher),
                            work.keep(event, letter, stream),
                            mayExceed(found, letter, whole));
            if (!Originals.isWhole(letter)) {
                // Such originals are large, and a batch of them would fill the heap.
                var _ = receipt.handle((_, _) -> true).join();
            }
            return receipt;
        } catch (HadronException.NotFound e) {
            goneStreams.put(stream, e.fault().message());
            throw e;
        }
    }

    /** The stream that has accepted a record takes it back. Any other keeps its limit. */
    private boolean mayExceed(List<StreamMetadata> found, Message letter, Message whole) {
        long bytes = (long) size(whole.keyBuffer()) + size(whole.valueBuffer());
        return letter.header(ReservedHeaders.LETTER_COMPRESSED) != null
                || found.stream()
                        .anyMatch(stream ->
                                bytes <= stream.maxRecordBytes()
                                        || owner.source()
                                                .equals(stream.namespace() + "/" + stream.name()));
    }

    private static int size(@Nullable ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    /**
     * Nodes accept a redriven record beyond its stream's limits in a batch of its own. Only a
     * publisher that compresses leaves that judgement to them.
     */
    private CompletableFuture<Receipt> publishFitting(
            Publisher usual, Event event, boolean mayExceed) {
        if (event.headers().size() <= BatchLimits.MOST_HEADERS) {
            CompletableFuture<Receipt> receipt = usual.publishAsync(event);
            if (!mayExceed || !isTooLarge(receipt)) {
                return receipt;
            }
        }
        usual.flush(); // the earlier letters of its key come first
        Publisher compressing =
                compressors.computeIfAbsent(
                        usual.stream(),
                        stream ->
                                call.client()
                                        .publisher(
                                                stream,
                                                PublisherOptions.defaults()
                                                        .withCompression(Compression.ZSTD)));
        CompletableFuture<Receipt> receipt = compressing.publishAsync(event);
        var _ = receipt.handle((_, _) -> true).join();
        return receipt;
    }

    private static boolean isTooLarge(CompletableFuture<Receipt> receipt) {
        return receipt.isCompletedExceptionally()
                && receipt.exceptionNow() instanceof HadronException refusal
                && refusal.code() == ErrorCode.RECORD_TOO_LARGE;
    }

    static HadronException refused(String why) {
        return HadronException.of(Fault.of(ErrorCode.INVALID_REQUEST, why));
    }

    static String nameOf(Message letter) {
        return letter.stream() + "/" + letter.partition() + "/" + letter.offset();
    }

    private static Event event(Message letter, Message whole) {
        Event event = Event.record(whole.key(), whole.value());
        for (RecordHeader header : whole.headers()) {
            if (!header.key().startsWith(DeadLetters.PREFIX) && !RENEWED.contains(header.key())) {
                event = event.header(header.key(), header.value());
            }
        }
        return event.header(ReservedHeaders.ORIGINAL_ID, DeadLetters.originalId(letter, whole))
                .header(ReservedHeaders.REDRIVES, Long.toString(whole.redrives() + 1L))
                .header(
                        ReservedHeaders.REDRIVEN_SUM,
                        RedriveAddress.checksum(whole.keyBuffer(), whole.valueBuffer()));
    }

    private static Event addressed(
            Event event, Message whole, String stream, @Nullable String reader) {
        return reader == null
                ? event
                : event.header(
                        RedriveAddress.HEADER,
                        RedriveAddress.of(stream, reader, whole.keyBuffer(), whole.valueBuffer()));
    }

    @Override
    public void close() {
        publishers.values().forEach(Publisher::close);
        publishers.clear();
        compressors.values().forEach(Publisher::close);
        compressors.clear();
    }
}
