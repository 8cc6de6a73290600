/** The nodes of {@code hadron bench cost}, and clients that cause one unit of work at a time. */
@NullMarked
package io.hadron.bench.cost.work;

import org.jspecify.annotations.NullMarked;
