package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.operations.data.RecordContents;
import io.hadron.operations.data.RecordPreview;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The headers that the broker adds to a dead letter. Their names are part of the broker's public
 * contract.
 */
final class DeadLetters {
    static final String PREFIX = "hadron-dl-";
    static final String STREAM = PREFIX + "stream";
    static final String PARTITION = PREFIX + "partition";
    static final String OFFSET = PREFIX + "offset";
    static final String GROUP = PREFIX + "group";
    static final String STAGE = PREFIX + "stage";
    static final String ATTEMPTS = PREFIX + "attempts";
    static final String CAUSE = PREFIX + "cause";
    static final String REASON = PREFIX + "reason";
    static final String TIMESTAMP = PREFIX + "timestamp";

    /**
     * Header of a record that was sent back: the stream, partition and offset of its dead letter.
     */
    static final String REDRIVEN_FROM = ReservedHeaders.REDRIVEN_FROM;

    private static final Set<String> OWN =
            Set.of(
                    STREAM,
                    PARTITION,
                    OFFSET,
                    GROUP,
                    STAGE,
                    ATTEMPTS,
                    CAUSE,
                    REASON,
                    TIMESTAMP,
                    PREFIX + "origin",
                    PREFIX + "work",
                    WorkIds.HEADER);

    /** Nodes cut reasons here, but any publisher can write a longer header. */
    private static final int LONGEST_REASON = 1_000;

    private DeadLetters() {}

    /**
     * Returns whether the dead letter belongs to this group, since several groups may share a
     * dead-letter stream.
     */
    static boolean isOf(Message message, String group) {
        String origin = message.header(GROUP);
        if (origin == null) {
            return false;
        }
        // If the stream and the group share a namespace, the header has the group's name without
        // it.
        return origin.equals(group) || origin.equals(group.substring(group.indexOf('/') + 1));
    }

    /** The original may be a dead letter itself, so the last header of either kind decides. */
    static boolean isOfPipeline(Message letter) {
        return letter.headers().reversed().stream()
                .map(header -> header.key())
                .filter(key -> key.equals(STAGE) || key.equals(GROUP))
                .findFirst()
                .orElse(GROUP)
                .equals(STAGE);
    }

    /**
     * Returns the timestamp of the original. A letter without the header has kept that timestamp.
     */
    static long originalTimestamp(Message letter) {
        long named = number(letter, TIMESTAMP);
        return named < 0 ? letter.timestamp() : named;
    }

    /** Returns the record id that the letter's record had before its first redrive. */
    static String originalId(Message letter, Message whole) {
        String known = whole.redrives() > 0 ? whole.header(ReservedHeaders.ORIGINAL_ID) : null;
        if (known != null) {
            return known;
        }
        String origin = text(letter, PREFIX + "origin");
        return origin.isEmpty()
                ? text(letter, STREAM) + "/" + text(letter, PARTITION) + "/" + text(letter, OFFSET)
                : origin + "-" + text(letter, OFFSET);
    }

    static String reason(Message letter) {
        return shortText(letter, REASON);
    }

    /** A null reason matches every letter. */
    static boolean hasReason(Message letter, @Nullable String reason) {
        return reason == null || reason.equals(reason(letter));
    }

    static String shortText(Message letter, String header) {
        String text = text(letter, header);
        return text.substring(0, Math.min(text.length(), LONGEST_REASON));
    }

    static DeadLetterRow row(Message message, RecordPreview preview, String state) {
        RecordContents contents = preview.record().contents();
        return new DeadLetterRow(
                message.stream(),
                message.partition(),
                message.offset(),
                message.timestamp(),
                new DeadLetterRow.Origin(
                        text(message, STREAM),
                        number(message, PARTITION),
                        number(message, OFFSET),
                        text(message, GROUP),
                        originalTimestamp(message)),
                number(message, ATTEMPTS),
                text(message, CAUSE),
                text(message, REASON),
                isOfPipeline(message) ? text(message, STAGE) : null,
                contents.keyText(),
                contents.keyEncoding(),
                contents.value().textValue(),
                contents.valueEncoding(),
                preview.cut(),
                preview.valueBytes(),
                contents.headers().deepCopy().remove(OWN),
                null,
                Letter.of(message).toString(),
                state,
                preview.keySchema(),
                preview.valueSchema());
    }

    private static String text(Message message, String name) {
        String value = message.header(name);
        return value == null ? "" : value;
    }

    private static long number(Message message, String name) {
        String value = text(message, name);
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }
}
