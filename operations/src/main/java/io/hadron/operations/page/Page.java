package io.hadron.operations.page;

import io.hadron.operations.data.RecordCopy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One part of a read.
 *
 * @param records oldest first
 * @param next continues the read; null = the end
 * @param newer after the first page of a backward read: all records that are newer, or were
 *     undecided
 */
public record Page(
        List<RecordCopy> records,
        @Nullable Cursor next,
        @Nullable Cursor newer,
        Progress progress) {
    /**
     * The counts of one page.
     *
     * @param scanned records that the page has passed, with or without a match
     * @param remaining offsets that are still ahead
     * @param undecided records of open transactions that were left out
     * @param expired wanted offsets that were already deleted
     * @param undecoded passed records without a match that could not be decoded
     */
    public record Progress(
            long scanned, long remaining, long undecided, long expired, long undecoded) {}
}
