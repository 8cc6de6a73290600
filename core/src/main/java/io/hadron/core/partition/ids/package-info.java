/** The ids that an OutTable stream remembers, and its verdicts on the ids of a new batch. */
@NullMarked
package io.hadron.core.partition.ids;

import org.jspecify.annotations.NullMarked;
