/** Publishes, reads and follows the records of streams, within the memory budget. */
@NullMarked
package io.hadron.gateway.records;

import org.jspecify.annotations.NullMarked;
