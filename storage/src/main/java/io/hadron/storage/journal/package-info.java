/**
 * The files of the journal: their frames, seals and payloads, and how they are written, read and
 * reused. It knows nothing of RocksDB.
 */
@NullMarked
package io.hadron.storage.journal;

import org.jspecify.annotations.NullMarked;
