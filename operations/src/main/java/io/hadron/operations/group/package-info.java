/** Operations on consumer groups. */
@NullMarked
package io.hadron.operations.group;

import org.jspecify.annotations.NullMarked;
