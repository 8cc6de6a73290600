/** Operations on the cluster and its nodes. */
@NullMarked
package io.hadron.operations.cluster;

import org.jspecify.annotations.NullMarked;
