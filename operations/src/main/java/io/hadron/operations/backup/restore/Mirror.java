package io.hadron.operations.backup.restore;

import io.hadron.operations.backup.format.SavedStream;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the cluster that a restore fills.
 *
 * @param saved its records; null if it stays empty
 */
record Mirror(String name, long id, @Nullable SavedStream saved) {}
