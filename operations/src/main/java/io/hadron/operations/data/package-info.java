/** Operations that publish and read records, and the JSON of records. */
@NullMarked
package io.hadron.operations.data;

import org.jspecify.annotations.NullMarked;
