/** Operations on transactions. */
@NullMarked
package io.hadron.operations.transaction;

import org.jspecify.annotations.NullMarked;
