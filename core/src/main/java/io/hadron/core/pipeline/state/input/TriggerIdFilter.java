package io.hadron.core.pipeline.state.input;

/**
 * A Bloom filter that spares most new ids a search in each resident segment. An id has its three
 * bits in one word, so a look reads one line of the cache. Not stored.
 */
final class TriggerIdFilter {
    /** With nine ids in each word of a full filter, about one new id in twenty passes. */
    private static final int IDS_PER_WORD = 6;

    private final long[] words;
    private long room;

    /** Makes room for these ids, and half as many again. */
    TriggerIdFilter(long ids) {
        words = new long[Math.toIntExact(ids / IDS_PER_WORD + 1)];
        room = ids + ids / 2;
    }

    void add(long id) {
        words[word(id)] |= bits(id);
        room--;
    }

    boolean mayHave(long id) {
        return (words[word(id)] & bits(id)) == bits(id);
    }

    boolean isFull() {
        return room < 0;
    }

    /** An id is a hash already. Its high bits choose the word, and its low ones the bits. */
    private int word(long id) {
        return (int) Math.unsignedMultiplyHigh(id, words.length);
    }

    private static long bits(long id) {
        return (1L << ((id >>> 1) & 63)) | (1L << ((id >>> 7) & 63)) | (1L << ((id >>> 13) & 63));
    }
}
