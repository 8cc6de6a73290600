/**
 * Sorted tables for state that does not fit the heap. A machine reads them through a port. Its
 * changes stay in memory until the driver has written them with a snapshot.
 */
@NullMarked
package io.hadron.core.rows;

import org.jspecify.annotations.NullMarked;
