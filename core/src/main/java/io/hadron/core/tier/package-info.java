/** The format of the tier, and the rules by which records move there and expire. */
@NullMarked
package io.hadron.core.tier;

import org.jspecify.annotations.NullMarked;
