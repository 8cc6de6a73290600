package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import java.time.Instant;
import java.util.TreeMap;

/**
 * Finds letters that an interrupted redrive sent but could not mark as sent. The sent copies name
 * their letters in a header, so this class reads the target stream from the letter's time on.
 */
final class SentBefore {
    private record Known(long sinceMs, LetterSet letters) {}

    private final Call call;
    private final Allowance allowance;
    private final TreeMap<String, Known> byStream = new TreeMap<>();

    SentBefore(Call call, Allowance allowance) {
        this.call = call;
        this.allowance = allowance;
    }

    boolean contains(String stream, Message letter) {
        long letterMs = DeadLetters.originalTimestamp(letter);
        Known known = byStream.get(stream);
        if (known == null || known.sinceMs() > letterMs) {
            known = new Known(letterMs, read(stream, letter.stream(), letterMs));
            byStream.put(stream, known);
        }
        return known.letters().contains(Letter.of(letter));
    }

    private LetterSet read(String stream, String deadLetters, long sinceMs) {
        LetterSet letters = new LetterSet();
        Spans present = Spans.of(call, deadLetters, "");
        String prefix = deadLetters + "/";
        StartAt since = StartAt.time(Instant.ofEpochMilli(sinceMs));
        Backlog.read(
                call,
                stream,
                allowance.reader(call.client(), stream).from(since),
                call.admin().offsets(stream, since),
                message -> {
                    String from = message.header(DeadLetters.REDRIVEN_FROM);
                    Letter sent =
                            from != null && from.startsWith(prefix)
                                    ? Letter.find(from.substring(prefix.length()))
                                    : null;
                    if (sent != null && present.contains(sent)) {
                        letters.add(sent);
                    }
                    return true;
                });
        return letters;
    }
}
