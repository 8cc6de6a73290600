package io.hadron.operations.deadletter;

import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds letters that an interrupted redrive sent but could not mark as sent. The sent copies name
 * their letters in a header, so this class reads the target stream from the letter's time on.
 */
final class SentBefore {
    private record Known(long sinceMs, Set<String> letters) {}

    private final Call call;
    private final TreeMap<String, Known> byStream = new TreeMap<>();

    SentBefore(Call call) {
        this.call = call;
    }

    boolean contains(String stream, String letter, long letterMs) {
        Known known = byStream.get(stream);
        if (known == null || known.sinceMs() > letterMs) {
            known = new Known(letterMs, read(stream, letterMs));
            byStream.put(stream, known);
        }
        return known.letters().contains(letter);
    }

    private Set<String> read(String stream, long sinceMs) {
        Set<String> letters = new HashSet<>();
        StartAt since = StartAt.time(Instant.ofEpochMilli(sinceMs));
        Backlog.read(
                call,
                stream,
                since,
                message -> {
                    String from = message.header(DeadLetters.REDRIVEN_FROM);
                    if (from != null) {
                        letters.add(from);
                    }
                    return true;
                });
        return letters;
    }
}
