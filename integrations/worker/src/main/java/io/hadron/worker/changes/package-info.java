/**
 * The source {@code changes}: it copies only the records that have a newer revision of their id,
 * and in which a watched field differs.
 */
@NullMarked
package io.hadron.worker.changes;

import org.jspecify.annotations.NullMarked;
