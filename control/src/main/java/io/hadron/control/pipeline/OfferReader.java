package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.EventRoutingInput;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.peer.EventAsk;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.EventPage;
import io.hadron.proto.wire.peer.OfferedEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the offers of one source in passes, and gives them to the instances of this partition. One
 * question is under way at a time. It also tells the source what the last page has brought. Shard
 * thread only.
 */
final class OfferReader {
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    final Repetition asks = new Repetition();
    OpenOffers open = new OpenOffers();

    final TransferMemory memory;

    private final Siblings siblings;
    private final PipelineWriter writer;
    private final int partition;
    private final int source;

    private long number;
    private long cursor;
    private SeenInputPrefix sight;
    private boolean called = true;
    private boolean passing;

    /** The round of the pass, the end that it must reach, and the last round that is complete. */
    private long passRound;

    private long until;
    private long doneRound;
    private long wantedRound;

    private @Nullable EventAsk ask;
    private @Nullable EventPage page;
    private long pageMs;

    /** The parts so far of the event at the cursor. */
    private ByteBuffer parts = NO_BYTES;

    /** The memory that the wanted event needs before it is asked for. */
    private long largeBytes;

    OfferReader(Siblings siblings, int partition, PipelineView view) {
        this.siblings = siblings;
        this.writer = siblings.writer;
        this.partition = partition;
        this.memory = new TransferMemory(writer, false, () -> parts = NO_BYTES);
        this.source = partition == siblings.own ? InputEvent.HERE : partition;
        this.number = writer.log.term() << 40;
        this.cursor = position(view).passed();
        this.sight = view.strays().sight(partition);
    }

    private EventOfferPosition position(PipelineView view) {
        return view.strays().sources().getOrDefault(partition, EventOfferPosition.START);
    }

    /** The source has offers that this partition has not seen. */
    void called() {
        called = true;
        if (passing) {
            siblings.send(partition, EventMessage.newBuilder().setBusy(true));
        }
    }

    /** Asks for a pass that begins after a round did, and tells whether one is complete. */
    boolean completes(long round) {
        wantedRound = Math.max(wantedRound, round);
        return doneRound >= round;
    }

    boolean holdsPage() {
        return page != null;
    }

    void arrived(EventPage answer) {
        if (ask != null && ask.getNumber() == answer.getNumber()) {
            ask = null;
            asks.stop();
            page = answer;
            memory.moved();
            pageMs = writer.nowMs();
        }
    }

    /**
     * Returns the time for the next call.
     *
     * @param sorted the head, or how far the scout has read beyond a head that cannot move
     */
    long run(PipelineView view, long sorted) {
        if (view.isPaused()) {
            asks.stop();
            return Long.MAX_VALUE;
        }
        long nowMs = writer.nowMs();
        if (page != null && !writer.pace.waits() && isReady(page, view, sorted)) {
            EventPage ready = page;
            page = null;
            if (ready.getCut()) {
                goBack(ready, view);
            } else {
                take(ready, view, nowMs);
            }
        }
        long head = decidedHead(view);
        if (!passing && (called || wantedRound > doneRound || open.dueMs(head) <= nowMs)) {
            passing = true;
            called = false;
            passRound = wantedRound;
            until = passRound > doneRound ? Long.MAX_VALUE : 0;
            cursor = Math.min(cursor, open.rewind(nowMs, head));
            ask(view, List.of());
        }
        EventAsk current = ask;
        if (current != null && (largeBytes == 0 || memory.admits(largeBytes))) {
            return asks.run(
                    nowMs,
                    () -> siblings.send(partition, EventMessage.newBuilder().setAsk(current)));
        }
        asks.stop();
        return passing ? Long.MAX_VALUE : open.dueMs(head);
    }

    /** Returns the offset below which no instance can start any more. */
    private static long decidedHead(PipelineView view) {
        return view.undecided().isEmpty() ? view.head() : view.undecided().firstKey();
    }

    private void ask(PipelineView view, List<Long> wanted) {
        EventOfferPosition position = position(view);
        EventAsk next =
                EventAsk.newBuilder()
                        .setNumber(++number)
                        .setFrom(cursor)
                        .setUntil(until)
                        .setPassed(position.passed())
                        .setSeen(sight.end())
                        .setOrigin(sight.origin())
                        .addAllTaken(position.taken())
                        .addAllWanted(wanted)
                        .setPosition(parts.position())
                        .build();
        siblings.afterCommit(() -> {
            ask = next;
            writer.queueFlush();
        });
    }

    /** Returns the time up to which a trigger must have come for the event. */
    private long limitMs(OfferedEvent event) {
        return pageMs - event.getAgeMs();
    }

    /** Returns the offset below which instances may take the event. */
    private long below(OfferedEvent event, long nowMs) {
        return limitMs(event) > nowMs ? Long.MAX_VALUE : siblings.times.endAt(limitMs(event));
    }

    private boolean isReady(EventPage next, PipelineView view, long sorted) {
        long limitMs = Long.MIN_VALUE;
        for (OfferedEvent event : next.getEventsList()) {
            limitMs = Math.max(limitMs, Math.min(limitMs(event), pageMs));
        }
        return next.getEventsCount() == 0
                || !view.waits().listens()
                || (view.waits().rereadFrom() < 0 && sorted >= siblings.times.endAt(limitMs));
    }

    /**
     * The source has lost the offsets from the page's next one on. A new pass begins below them.
     */
    private void goBack(EventPage cut, PipelineView view) {
        EventOfferPosition old = position(view);
        sight = new SeenInputPrefix(cut.getNext(), cut.getOrigin());
        cursor = Math.min(old.passed(), sight.end());
        List<Long> taken = old.taken().stream().filter(offset -> offset < sight.end()).toList();
        writer.step(new EventRoutingInput.SeeOffers(siblings.id, partition, sight));
        writer.step(
                new EventRoutingInput.PassOffers(
                        siblings.id, partition, new EventOfferPosition(cursor, taken)));
        open = new OpenOffers();
        largeBytes = 0;
        parts = NO_BYTES;
        memory.release();
        passing = false;
        called = true;
    }

    private void take(EventPage next, PipelineView view, long nowMs) {
        List<Long> taken = new ArrayList<>();
        List<Long> wanted = new ArrayList<>();
        ByteBuffer earlier = parts;
        BooleanSupplier spent = writer.pace.slice();
        largeBytes = 0;
        parts = NO_BYTES;
        for (OfferedEvent event : next.getEventsList()) {
            if (view.strays().hasTaken(partition, event.getOffset())) {
                continue;
            }
            long below = below(event, nowMs);
            // The delay is left out, since it may end before the machine looks.
            boolean needed =
                    view.strays().needsBytes(input(event, 0), event.getType(), source, below);
            // The rest of a page that has changed many rows is asked for again.
            boolean later = wanted.isEmpty() && spent.getAsBoolean();
            ByteBuffer bytes =
                    needed && wanted.isEmpty() && !later ? join(earlier, event) : NO_BYTES;
            if (later || (needed && !bytes.hasRemaining())) {
                // A large event comes alone.
                if (wanted.isEmpty() || largeBytes + event.getLargeBytes() == 0) {
                    wanted.add(event.getOffset());
                    largeBytes = event.getLargeBytes();
                }
            } else if (wanted.isEmpty() && open.precedes(event)) {
                passRound = doneRound;
            } else if (wanted.isEmpty() && give(event, bytes, below, view)) {
                taken.add(event.getOffset());
            }
        }
        if (next.getNext() > sight.end()) {
            sight = new SeenInputPrefix(next.getNext(), next.getOrigin());
        }
        cursor = wanted.isEmpty() ? next.getNext() : wanted.getFirst();
        EventOfferPosition old = position(view);
        // Even an unchanged position is logged for a new source, so that the next leader asks it.
        if (next.getRead() || !old.taken().isEmpty()) {
            var position =
                    new EventOfferPosition(
                            Math.max(old.passed(), Math.min(cursor, open.first())), taken);
            if (!position.equals(view.strays().sources().get(partition))) {
                if (sight.origin() != 0) {
                    writer.step(new EventRoutingInput.SeeOffers(siblings.id, partition, sight));
                }
                writer.step(new EventRoutingInput.PassOffers(siblings.id, partition, position));
            }
            writer.limit();
        }
        if (parts.position() == 0) {
            memory.release();
        }
        until = next.getEnd();
        if (cursor < until || !wanted.isEmpty()) {
            ask(view, wanted);
        } else {
            passing = false;
            doneRound = passRound;
            writer.shard.execute(writer::queueFlush); // for what has waited for the round
            called |= next.getRead(); // the next question brings the source the result
        }
    }

    /** Tells whether an instance has the event. If none has, a later one may get it. */
    private boolean give(OfferedEvent event, ByteBuffer bytes, long below, PipelineView view) {
        var read =
                new PipelineInput.EventRead(
                        siblings.id, input(event, event.getDueMs()), event.getType(), bytes);
        if (writer.step(new EventRoutingInput.Forward(read, source, below))
                instanceof PipelineOutcome.Accepted) {
            return true;
        }
        if (below > decidedHead(view) && view.waits().listens()) {
            open.add(
                    event,
                    view.waits().cancelsOn(event.getType()),
                    limitMs(event),
                    below == Long.MAX_VALUE ? 0 : below,
                    Math.max(4, siblings.mostListed() / siblings.count()));
        }
        return false;
    }

    /** Returns the bytes of an event, or none while parts are missing. */
    private ByteBuffer join(ByteBuffer earlier, OfferedEvent event) {
        boolean continues = event.getPosition() > 0;
        if (event.getContent().isEmpty() || (continues && earlier.capacity() != event.getSize())) {
            return NO_BYTES;
        }
        ByteBuffer bytes = continues ? earlier : ByteBuffer.allocate(event.getSize());
        event.getContent().copyTo(bytes);
        if (bytes.hasRemaining()) {
            parts = bytes;
            return NO_BYTES;
        }
        return bytes.flip();
    }

    private static InputEvent input(OfferedEvent event, long dueMs) {
        return new InputEvent(
                event.getOffset(),
                event.getKeyHash(),
                0,
                dueMs,
                false,
                event.getSize(),
                event.getKeyCheck(),
                event.getId(),
                null);
    }
}
