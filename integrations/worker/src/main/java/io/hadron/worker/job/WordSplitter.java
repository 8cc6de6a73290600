package io.hadron.worker.job;

import io.hadron.operations.data.RecordJson;
import io.hadron.plugin.Fatal;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * Finds the words of {@code line.split(" ")} without holding a line in memory. So an empty line is
 * one empty word, as is the gap between two spaces, unless only spaces follow.
 */
final class WordSplitter {
    static final int LONGEST_WORD = 1 << 20;

    private final ObjLongConsumer<String> words;
    private byte[] word = new byte[64];
    private int length;
    private long emptyWords;
    private long line = 1;
    private byte previous = '\n';

    WordSplitter(ObjLongConsumer<String> words) {
        this.words = words;
    }

    void split(InputStream text) throws IOException, InterruptedException {
        byte[] part = new byte[16 << 10];
        for (int count = text.read(part); count >= 0; count = text.read(part)) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            for (int i = 0; i < count; i++) {
                take(part[i]);
                previous = part[i];
            }
        }
        endWord();
    }

    private void take(byte next) {
        if (next == ' ') {
            endWord();
        } else if (next == '\r' || (next == '\n' && previous != '\r')) {
            endLine();
        } else if (next != '\n') {
            append(next);
        }
    }

    private void append(byte next) {
        if (length == LONGEST_WORD) {
            throw new Fatal(
                    "Line "
                            + line
                            + " has a word of more than 1 MiB. Choose only text files, with config.match.");
        }
        if (length == word.length) {
            word = Arrays.copyOf(word, 2 * length);
        }
        word[length++] = next;
    }

    private void endWord() {
        if (length == 0) {
            emptyWords++;
            return;
        }
        String text = RecordJson.text(Arrays.copyOf(word, length));
        if (text == null) {
            throw new Fatal(
                    "Line "
                            + line
                            + " is not UTF-8. Convert the file, or leave it out with config.match.");
        }
        if (emptyWords > 0) {
            words.accept("", emptyWords);
        }
        words.accept(text, 1);
        length = 0;
        emptyWords = 0;
    }

    private void endLine() {
        if (previous == '\n' || previous == '\r') {
            words.accept("", 1);
        }
        endWord();
        emptyWords = 0;
        line++;
    }
}
