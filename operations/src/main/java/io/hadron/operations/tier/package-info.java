/** Shows how much of a stream is in the tier, and verifies its packs. */
@NullMarked
package io.hadron.operations.tier;

import org.jspecify.annotations.NullMarked;
