package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.SyncMode;
import java.util.ArrayList;
import java.util.List;

/**
 * What a store owes at one moment. Numbers count the writes since it was last opened, and are
 * indexes of {@link #history}.
 */
final class Promise {
    /** The contents at the opening, and after each write. Shared by all copies. */
    final List<Contents> history;

    final long incarnation;
    final SyncMode mode;

    /** No later write can be in the store. */
    int submitted;

    /** A store that lacks one of these writes must say so by a new incarnation. */
    int acknowledged;

    /** These writes survive a power cut. */
    int durable;

    /** A durable commit follows these writes, so a bad sector among them cannot pass for a tear. */
    int followed;

    /** The witness knows that these writes are durable, so no damage may take them unnoticed. */
    int witnessed;

    /** Whether the power has failed since the opening. */
    boolean powerFailed;

    /** Whether a kill has cut a write short, which may look like a power cut. */
    boolean tornByKill;

    Promise(List<Contents> history, long incarnation, SyncMode mode) {
        this.history = history;
        this.incarnation = incarnation;
        this.mode = mode;
    }

    Promise copy() {
        Promise copy = new Promise(history, incarnation, mode);
        copy.submitted = submitted;
        copy.acknowledged = acknowledged;
        copy.durable = durable;
        copy.followed = followed;
        copy.witnessed = witnessed;
        copy.powerFailed = powerFailed;
        copy.tornByKill = tornByKill;
        return copy;
    }

    int owed() {
        return powerFailed ? durable : acknowledged;
    }

    /**
     * Returns the number of writes that a store holds, and fails unless they are a whole prefix.
     */
    int prefix(Contents read, boolean gaps) {
        for (int writes = submitted; writes >= 0; writes--) {
            if (history.get(writes).explains(read, gaps)) {
                return writes;
            }
        }
        throw new AssertionError(
                "no prefix of the writes: "
                        + read
                        + ", acknowledged: "
                        + history.get(acknowledged));
    }

    /** Checks an undamaged store, and returns the number of writes that it holds. */
    int check(Store store) {
        List<ReadOutcome.Corrupt> damage = new ArrayList<>();
        Contents read = Contents.read(store, damage);
        assertThat(damage).as("damage that nobody did").isEmpty();
        int writes = prefix(read, false);
        assertThat(writes).as("acknowledged writes are lost").isGreaterThanOrEqualTo(owed());
        long now = store.identity().incarnation();
        if (writes < acknowledged) {
            assertThat(now).as("a loss without a new incarnation").isGreaterThan(incarnation);
        } else if (!powerFailed && !tornByKill) {
            assertThat(now).as("a kill counts as a power cut").isEqualTo(incarnation);
        }
        return writes;
    }

    @Override
    public String toString() {
        return "%s after %s: submitted %d, acknowledged %d, durable %d, followed %d, witnessed %d"
                .formatted(
                        mode,
                        powerFailed ? "a power cut" : "a kill",
                        submitted,
                        acknowledged,
                        durable,
                        followed,
                        witnessed);
    }
}
