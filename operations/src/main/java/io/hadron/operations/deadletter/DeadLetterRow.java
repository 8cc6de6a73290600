package io.hadron.operations.deadletter;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import io.hadron.operations.decode.SchemaNote;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that a group or a pipeline has given up.
 *
 * @param stream the dead-letter stream
 * @param partition of the letter
 * @param offset of the letter
 * @param timestamp of the letter, in milliseconds since 1970
 * @param origin the place of the original
 * @param attempts how often it was tried; -1 = unknown
 * @param cause such as EXHAUSTED or REJECTED
 * @param reason the text of the last failure; may be empty
 * @param stage the stage that was given up; only for a pipeline
 * @param key text or Base64; null = none
 * @param keyEncoding present if the key is not UTF-8
 * @param value text or Base64; null = none
 * @param valueEncoding present if the value is not UTF-8
 * @param cut the key, the value or a header is cut to the size of the preview
 * @param valueBytes the size of the whole value; only with cut
 * @param headers by name, without those that the broker has added to the letter
 * @param headerOrder never sent; released schemas name it. The record in the dead-letter stream has
 *     the order
 * @param letter partition/offset, which names the letter in a redrive
 * @param state whether a redrive has sent it back
 * @param keySchema present if decoding was asked for, and the key names a schema
 * @param valueSchema the same for the value
 */
public record DeadLetterRow(
        String stream,
        int partition,
        long offset,
        long timestamp,
        Origin origin,
        long attempts,
        String cause,
        String reason,
        @Absent @Nullable String stage,
        @Nullable String key,
        @Absent @Nullable @OneOf("base64") String keyEncoding,
        @Nullable String value,
        @Absent @Nullable @OneOf("base64") String valueEncoding,
        @Absent boolean cut,
        @Absent @Nullable Integer valueBytes,
        @Schema("RecordHeaders") ObjectNode headers,
        @Absent @Nullable List<String> headerOrder,
        String letter,
        @OneOf({LetterStates.WAITING, LetterStates.SENT, LetterStates.UNKNOWN}) String state,
        @Absent @Nullable SchemaNote keySchema,
        @Absent @Nullable SchemaNote valueSchema) {

    /**
     * The original of a dead letter.
     *
     * @param stream the stream from which it was read
     * @param partition -1 = unknown
     * @param offset -1 = unknown
     * @param group the group that gave it up
     * @param timestamp in milliseconds since 1970
     */
    public record Origin(
            String stream, long partition, long offset, String group, long timestamp) {}
}
