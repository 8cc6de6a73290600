/**
 * The pipelines of one partition: their instances, the tasks of their stages, and their outputs.
 */
@NullMarked
package io.hadron.core.pipeline;

import org.jspecify.annotations.NullMarked;
