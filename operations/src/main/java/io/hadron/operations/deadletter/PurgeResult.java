package io.hadron.operations.deadletter;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The result of purging the dead letters of one owner.
 *
 * @param stream the dead-letter stream
 * @param purged the number of deleted letters
 */
public record PurgeResult(@JsonUnwrapped LetterOwnerName owner, String stream, long purged) {}
