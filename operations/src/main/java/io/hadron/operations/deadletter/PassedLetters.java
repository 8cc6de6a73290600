package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.operations.data.RecordCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps letters out of a redrive's way: the group hands out due letters before new ones. A held
 * offer costs no attempt, which would make a later redrive search the target stream. Only letters
 * beyond the group's window are set aside for a time.
 */
final class PassedLetters implements AutoCloseable {
    /** With a batch, this stays below the default {@code maxInFlight} of a group. */
    private static final int MOST_HELD = 800;

    private static final long MOST_HELD_BYTES = 2 << 20;
    private static final long SHORTEST_ASIDE_MS = 250;
    private static final long LONGEST_ASIDE_MS = 600_000;

    private final RedriveProgress progress;
    private final List<Offer<Message>> held = new ArrayList<>();
    private final List<CompletableFuture<Void>> settling = new ArrayList<>();
    private long room;

    PassedLetters(RedriveProgress progress) {
        this.progress = progress;
        // Held letters come first again in the next part, and could use up the time of each.
        this.room = progress.workedMs() == 0 ? MOST_HELD_BYTES : 0;
    }

    /** Takes the offer over. */
    void pass(Offer<Message> offer) {
        Message letter = offer.content();
        progress.stays(Letter.of(letter));
        room -= RecordCopy.heapBytes(letter, RecordCopy.WHOLE);
        if (held.size() < MOST_HELD && room > 0) {
            held.add(offer);
        } else {
            setAside(offer);
        }
    }

    /** Makes a letter due again at once. */
    void release(Claim claim) {
        settling.add(claim.retry(Duration.ZERO, ""));
    }

    void keep(Letter letter, Claim claim) {
        progress.stays(letter);
        settling.add(claim.retry(aside(), ""));
    }

    /**
     * Ends the holding for good: an older node has a small window, and another redrive may wait.
     */
    void letGo() {
        room = 0;
        held.forEach(this::setAside);
        held.clear();
    }

    private void setAside(Offer<Message> offer) {
        try (offer) {
            settling.add(
                    offer.take(Redriving.LEASE).thenCompose(claim -> claim.retry(aside(), "")));
        }
    }

    /** The delay grows with the redrive, so returning letters take at most half of its time. */
    private Duration aside() {
        return Duration.ofMillis(
                Math.clamp(progress.workedMs(), SHORTEST_ASIDE_MS, LONGEST_ASIDE_MS));
    }

    /** A letter whose settlement fails stays with the group too. */
    void awaitSettled() {
        settling.forEach(one -> one.exceptionally(_ -> null).join());
        settling.clear();
    }

    @Override
    public void close() {
        held.forEach(Offer::close);
        held.clear();
        awaitSettled();
    }
}
