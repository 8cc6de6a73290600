/**
 * The stored memory of the events that a pipeline has seen: the ids of its triggers, and the offers
 * of other partitions. Only the appliers of the package above change it.
 */
@NullMarked
package io.hadron.core.pipeline.state.input;

import org.jspecify.annotations.NullMarked;
