/** Guards the work that real nodes do for a record. */
@NullMarked
package io.hadron.system.cost;

import org.jspecify.annotations.NullMarked;
