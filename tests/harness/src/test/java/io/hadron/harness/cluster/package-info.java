/** Tests of what the harness knows about the nodes that it starts. */
@NullMarked
package io.hadron.harness.cluster;

import org.jspecify.annotations.NullMarked;
