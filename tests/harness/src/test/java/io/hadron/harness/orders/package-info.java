/** Tests of the checker of orders. */
@NullMarked
package io.hadron.harness.orders;

import org.jspecify.annotations.NullMarked;
