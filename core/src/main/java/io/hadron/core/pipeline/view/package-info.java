/** Read-only views of the state, for drivers and for the decisions. */
@NullMarked
package io.hadron.core.pipeline.view;

import org.jspecify.annotations.NullMarked;
