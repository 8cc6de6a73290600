/** Operations on pipelines and their instances, and the JSON of stage tasks. */
@NullMarked
package io.hadron.operations.pipeline;

import org.jspecify.annotations.NullMarked;
