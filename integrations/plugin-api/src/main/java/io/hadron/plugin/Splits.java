package io.hadron.plugin;

/** Receives the listing of a {@link Source}. */
@FunctionalInterface
public interface Splits {
    /** Adds a split. An id of an earlier listing is ignored. */
    void add(Split split);
}
