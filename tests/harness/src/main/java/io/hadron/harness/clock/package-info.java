/** Wall clocks with a wrong time. */
@NullMarked
package io.hadron.harness.clock;

import org.jspecify.annotations.NullMarked;
