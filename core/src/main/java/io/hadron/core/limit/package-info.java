/**
 * The limits of stages and groups over all partitions. The leader of the first partition grants
 * permits by demand, and the leaders of all partitions start work only with a permit. Nothing here
 * is stored.
 */
@NullMarked
package io.hadron.core.limit;

import org.jspecify.annotations.NullMarked;
