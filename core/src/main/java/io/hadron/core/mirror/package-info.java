/**
 * The rules by which a mirror follows its source: when a partition copies, when it stops for good,
 * and how far it lags.
 */
@NullMarked
package io.hadron.core.mirror;

import org.jspecify.annotations.NullMarked;
