/** Turns the samples of {@code _hadron/metrics} into the points of charts. */
@NullMarked
package io.hadron.operations.series;

import org.jspecify.annotations.NullMarked;
