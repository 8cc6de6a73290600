/** Operations on topics. */
@NullMarked
package io.hadron.operations.topic;

import org.jspecify.annotations.NullMarked;
