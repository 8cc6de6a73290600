/** Operations on documents and the objects that they describe. */
@NullMarked
package io.hadron.operations.schema;

import org.jspecify.annotations.NullMarked;
