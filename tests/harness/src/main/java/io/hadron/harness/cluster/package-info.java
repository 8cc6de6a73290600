/** Test clusters: start, kill, suspend and isolate nodes, in processes or in containers. */
@NullMarked
package io.hadron.harness.cluster;

import org.jspecify.annotations.NullMarked;
