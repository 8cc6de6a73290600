/** Carries the asks and grants of limits between the leaders of a stream's partitions. */
@NullMarked
package io.hadron.control.limit;

import org.jspecify.annotations.NullMarked;
