/**
 * The command {@code hadron bench cost}: its rows, their floors, and the check against a baseline.
 */
@NullMarked
package io.hadron.bench.cost;

import org.jspecify.annotations.NullMarked;
