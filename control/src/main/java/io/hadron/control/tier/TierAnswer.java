package io.hadron.control.tier;

import io.hadron.core.tier.PackDamage;

/** The answer to a question about packs. */
public sealed interface TierAnswer<T> {
    record Found<T>(T value) implements TierAnswer<T> {}

    /**
     * There is no answer yet. This comes after a pause, so the caller may ask again at once.
     *
     * @param failed whether the bucket has failed or refused, and is not only slow
     */
    record Waiting<T>(String what, boolean failed) implements TierAnswer<T> {}

    /** The caller must look at the first offset again, since the file may just have expired. */
    record Damaged<T>(PackDamage damage) implements TierAnswer<T> {
        public String what() {
            return damage.what();
        }
    }
}
