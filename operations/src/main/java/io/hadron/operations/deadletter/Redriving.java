package io.hadron.operations.deadletter;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.Call;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends dead letters back. A consumer group on the dead-letter stream remembers which letters were
 * sent, so that the next redrive sends only new ones. A letter that cannot be sent stays with that
 * group, and the others are still sent.
 */
final class Redriving {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int BATCH = 100;
    private static final int MAX_HEADERS = 1_000;

    /** A letter that is kept is delivered again after this time, to this redrive or a later one. */
    private static final Duration ASIDE = Duration.ofSeconds(2);

    /** The number of letters sent and kept. */
    record Result(long sent, long kept) {}

    private record Sending(Delivery letter, CompletableFuture<Receipt> receipt) {}

    private final Call call;
    private final LetterOwner owner;
    private final @Nullable String target;
    private final Originals originals;
    private final SentBefore sentBefore;
    private final TreeMap<String, Publisher> publishers = new TreeMap<>();
    private final TreeMap<String, Boolean> outTables = new TreeMap<>();
    private final TreeMap<String, String> goneStreams = new TreeMap<>();

    /** Letters that cannot be sent now, with the reason. */
    private final TreeMap<String, String> kept = new TreeMap<>();

    /** A missing right ends the redrive once its batch is settled. */
    private @Nullable HadronException forbidden;

    /**
     * Creates a redrive.
     *
     * @param target stream for all letters; null = the streams that they come from
     */
    Redriving(Call call, LetterOwner owner, @Nullable String target) {
        this.call = call;
        this.owner = owner;
        this.target = target;
        this.originals = new Originals(call.client());
        this.sentBefore = new SentBefore(call);
    }

    /** Sends at most {@code most} letters. */
    Result run(long most) {
        String letters = owner.letters();
        long sent = 0;
        if (StreamSize.offsets(call, letters) == 0) {
            return new Result(0, 0);
        }
        String remember = owner.memory();
        try (Consumer consumer =
                call.client()
                        .subscription(letters)
                        .group(remember)
                        .from(StartAt.first())
                        .createGroup()
                        .maxInFlight(BATCH)
                        .open()) {
            while (sent < most) {
                DeliveryBatch batch = consumer.pollBatch((int) Math.min(BATCH, most - sent), POLL);
                if (batch.isEmpty()) {
                    if (isDone(owner.namespace() + "/" + remember)) {
                        break;
                    }
                    continue;
                }
                sent += send(batch);
                if (forbidden != null) {
                    throw HadronException.of(
                            forbidden.fault().during("redriving, after " + sent + " letters"),
                            forbidden);
                }
            }
        } finally {
            publishers.values().forEach(Publisher::close);
        }
        return new Result(sent, kept.size());
    }

    /** Returns whether only letters are left that this redrive cannot send. */
    private boolean isDone(String remember) {
        GroupInfo remembered = call.admin().group(remember);
        return remembered.isComplete() && remembered.lag() <= kept.size();
    }

    /**
     * Sends a batch and settles each letter by its own result. Returns the number of letters sent.
     */
    private int send(DeliveryBatch batch) {
        List<Sending> sendings = new ArrayList<>();
        List<CompletableFuture<Void>> remembered = new ArrayList<>();
        for (Delivery letter : batch) {
            if (!owner.owns(letter)) {
                remembered.add(letter.ackAsync());
                continue;
            }
            try {
                CompletableFuture<Receipt> receipt = publish(letter);
                if (receipt == null) {
                    remembered.add(letter.ackAsync());
                } else {
                    sendings.add(new Sending(letter, receipt));
                }
            } catch (HadronException e) {
                keep(letter, e);
            }
        }
        int sent = 0;
        for (Sending sending : sendings) {
            try {
                sending.receipt().join();
                remembered.add(sending.letter().ackAsync());
                kept.remove(nameOf(sending.letter()));
                sent++;
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof HadronException why)) {
                    throw e;
                }
                keep(sending.letter(), why);
            }
        }
        remembered.forEach(CompletableFuture::join);
        return sent;
    }

    /** Publishes the letter. Returns null if an interrupted redrive has already sent it. */
    private @Nullable CompletableFuture<Receipt> publish(Delivery letter) {
        String stream = target == null ? letter.header(DeadLetters.STREAM) : target;
        if (stream == null) {
            throw refused("its headers do not name the original stream; choose one with --to");
        }
        // Any client can publish to the dead-letter stream, so a header proves nothing.
        boolean known = owner.source().equals(letter.header(DeadLetters.STREAM));
        if (target == null && !known) {
            throw refused(
                    "it names the stream "
                            + stream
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
            if (outTables.computeIfAbsent(stream, this::isOutTable)) {
                throw refused(
                        stream
                                + " is an OutTable, and would drop the letter if it knows its id; choose another stream with --to, or move the group back with group seek");
            }
            if (letter.attempt() > 1
                    && sentBefore.contains(
                            stream, nameOf(letter), DeadLetters.originalTimestamp(letter))) {
                return null;
            }
            return publishFitting(
                    publishers.computeIfAbsent(stream, call.client()::publisher), letter, whole);
        } catch (HadronException.NotFound e) {
            goneStreams.put(stream, e.fault().message());
            throw e;
        }
    }

    /** An original that fills a limit of its stream has no room for Hadron's own headers. */
    private CompletableFuture<Receipt> publishFitting(
            Publisher publisher, Delivery letter, Message whole) {
        Event marked = event(letter, whole);
        if (marked.headers().size() <= MAX_HEADERS) {
            CompletableFuture<Receipt> receipt = publisher.publishAsync(marked);
            if (!isTooLarge(receipt)) {
                return receipt;
            }
        }
        CompletableFuture<Receipt> bare =
                publisher.publishAsync(
                        marked.withoutHeader(DeadLetters.REDRIVEN_FROM)
                                .withoutHeader(ReservedHeaders.INSTANCE)
                                .withoutHeader(ReservedHeaders.HOPS));
        if (!isTooLarge(bare)) {
            call.say(
                    nameOf(letter)
                            + " has no room for the header "
                            + DeadLetters.REDRIVEN_FROM
                            + ", and is sent without it");
        }
        return bare;
    }

    private static boolean isTooLarge(CompletableFuture<Receipt> receipt) {
        return receipt.isCompletedExceptionally()
                && receipt.exceptionNow() instanceof HadronException refusal
                && refusal.code() == ErrorCode.RECORD_TOO_LARGE;
    }

    private boolean isOutTable(String stream) {
        return call.admin().metadata(List.of(stream)).stream().anyMatch(StreamMetadata::outTable);
    }

    private static HadronException refused(String why) {
        return HadronException.of(Fault.of(ErrorCode.INVALID_REQUEST, why));
    }

    /** Keeps a letter for a later redrive, and reports the reason once. */
    private void keep(Delivery letter, HadronException why) {
        letter.nack(ASIDE);
        if (why.code() == ErrorCode.FORBIDDEN) {
            forbidden = why;
        } else if (kept.put(nameOf(letter), why.fault().message()) == null) {
            String advice =
                    why.code() == ErrorCode.RECORD_TOO_LARGE
                            ? "; raise the stream's maxRecordSize, or choose another stream with --to"
                            : "";
            call.say("kept " + nameOf(letter) + ": " + why.fault().message() + advice);
        }
    }

    private static String nameOf(Message letter) {
        return letter.stream() + "/" + letter.partition() + "/" + letter.offset();
    }

    private static Event event(Delivery letter, Message whole) {
        Event event = Event.record(whole.key(), whole.value());
        for (RecordHeader header : whole.headers()) {
            if (!header.key().startsWith(DeadLetters.PREFIX)
                    && !header.key().equals(DeadLetters.REDRIVEN_FROM)) {
                event = event.header(header.key(), header.value());
            }
        }
        return event.header(DeadLetters.REDRIVEN_FROM, nameOf(letter));
    }
}
