package io.hadron.operations.deadletter;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The result of emptying a dead-letter stream.
 *
 * @param stream the dead-letter stream
 * @param purged the number of deleted records
 */
public record PurgeResult(@JsonUnwrapped LetterOwnerName owner, String stream, long purged) {}
