/** Workers of stages, and the administration of pipelines. Not part of the API. */
@NullMarked
package io.hadron.client.internal.pipeline;

import org.jspecify.annotations.NullMarked;
