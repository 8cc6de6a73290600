package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.core.model.Names;
import io.hadron.operations.OperationFailure;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The place of a dead letter on its dead-letter stream. */
public record Letter(int partition, long offset) implements Comparable<Letter> {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,9})/([0-9]{1,18})");
    private static final Comparator<Letter> ORDER =
            Comparator.comparingInt(Letter::partition).thenComparingLong(Letter::offset);

    static Letter of(Message message) {
        return new Letter(message.partition(), message.offset());
    }

    public static Letter parse(String text) {
        Letter letter = find(text);
        if (letter == null) {
            throw OperationFailure.usage(
                    Names.quoted(text) + " names no dead letter",
                    "write its PARTITION/OFFSET on the dead-letter stream, such as 0/7");
        }
        return letter;
    }

    static @Nullable Letter find(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? new Letter(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)))
                : null;
    }

    @Override
    public int compareTo(Letter other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return partition + "/" + offset;
    }
}
