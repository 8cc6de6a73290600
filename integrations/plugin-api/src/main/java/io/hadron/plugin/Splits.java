package io.hadron.plugin;

/** Receives the listing of a {@link Source}. */
@FunctionalInterface
public interface Splits {
    /** Adds a split. An id of an earlier listing is ignored. */
    void add(Split split);

    /**
     * Tells that the listing has passed an entry without adding it. The {@code timeout} counts from
     * the last entry, so a long listing is not taken for a hung one.
     */
    default void skip() {}

    /**
     * False if the connector remembers a split of an earlier listing. Any new split is then younger
     * than the connector. Ask before the first {@link #add}.
     */
    default boolean isFirst() {
        return true;
    }
}
