package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.rocksdb.ImagedStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Opens images, and holds them against the promise. */
record Judge(Tally tally) {
    /**
     * Damage to the last commits that looks like a power cut. Only the other replicas can find it.
     */
    static final String UNWITNESSED = "DAMAGE_TAKES_UNWITNESSED_END";

    /** After a power cut or a kill, a store must open, and be whole. */
    void undamaged(ImagedStore imaged, String boot, Promise promise) {
        StoreOpening opening = imaged.open(boot, false, StoreObserver.NONE);
        assertThat(opening).as("an undamaged store").isInstanceOf(StoreOpening.Opened.class);
        try (Store store = ((StoreOpening.Opened) opening).store()) {
            if (promise.check(store) < promise.acknowledged) {
                tally.count(Goal.UNSYNCED_WRITES_LOST);
            }
        }
        assertThat(imaged.faults()).isEmpty();
    }

    /** A damaged store may also be refused, or report the damage to those who read it. */
    void damaged(ImagedStore imaged, String boot, Promise promise, Disk image, Damage damage)
            throws IOException {
        StoreOpening opening = imaged.open(boot, false, StoreObserver.NONE);
        if (!(opening instanceof StoreOpening.Opened opened)) {
            assertThat(opening)
                    .as("advice that does not fit damage")
                    .isNotInstanceOfAny(StoreOpening.Unusable.class, StoreOpening.Locked.class);
            assertThat(image.differences(imaged.dir()))
                    .as("files changed by the refusal %s", opening)
                    .isEmpty();
            tally.count(Goal.DAMAGE_REFUSED);
            return;
        }
        try (Store store = opened.store()) {
            List<ReadOutcome.Corrupt> told = new ArrayList<>();
            Contents read = Contents.read(store, told);
            int writes = promise.prefix(read, !told.isEmpty());
            int least = Math.max(promise.witnessed, damage.takesTail() ? 0 : promise.followed);
            assertThat(writes)
                    .as("damage has taken writes unnoticed")
                    .isGreaterThanOrEqualTo(least);
            tally.count(
                    writes < promise.owed()
                            ? UNWITNESSED
                            : told.isEmpty() ? Goal.DAMAGE_HARMLESS : Goal.DAMAGE_TOLD_TO_READER);
        } catch (StoreClosedException _) {
            // A damaged table ends the node.
            tally.count(Goal.DAMAGE_TOLD_TO_READER);
        }
    }
}
