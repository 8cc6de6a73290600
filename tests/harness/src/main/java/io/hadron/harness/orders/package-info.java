/** The order workflow of {@code examples/orders}: its load, worker processes and checker. */
@NullMarked
package io.hadron.harness.orders;

import org.jspecify.annotations.NullMarked;
