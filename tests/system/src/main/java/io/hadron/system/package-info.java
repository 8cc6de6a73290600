/**
 * This module holds only tests: nodes under faults in {@code survive}, and commands against real
 * nodes in {@code commands}.
 */
@NullMarked
package io.hadron.system;

import org.jspecify.annotations.NullMarked;
