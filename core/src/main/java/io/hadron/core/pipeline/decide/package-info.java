/**
 * The leader's side: it takes inputs, decides entries, and hands tasks to workers. Nothing here is
 * stored.
 */
@NullMarked
package io.hadron.core.pipeline.decide;

import org.jspecify.annotations.NullMarked;
