/** Operations on the dead letters of groups and pipelines. */
@NullMarked
package io.hadron.operations.deadletter;

import org.jspecify.annotations.NullMarked;
