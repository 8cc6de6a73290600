package io.hadron.operations.deadletter;

import java.util.HashMap;
import java.util.Map;

/** A set that needs about one byte for each of many neighbouring letters. */
final class LetterSet {
    private final Map<Letter, Long> words = new HashMap<>();

    /** Returns false if the set had the letter. */
    boolean add(Letter letter) {
        boolean known = contains(letter);
        words.merge(wordOf(letter), bitOf(letter), (a, b) -> a | b);
        return !known;
    }

    void remove(Letter letter) {
        words.computeIfPresent(wordOf(letter), (_, word) -> word & ~bitOf(letter));
    }

    boolean contains(Letter letter) {
        return (words.getOrDefault(wordOf(letter), 0L) & bitOf(letter)) != 0;
    }

    private static Letter wordOf(Letter letter) {
        return new Letter(letter.partition(), letter.offset() / Long.SIZE);
    }

    private static long bitOf(Letter letter) {
        return 1L << (letter.offset() % Long.SIZE);
    }
}
