/** Runs programs in any language as stage handlers, jobs, sources and sinks. */
@NullMarked
package io.hadron.worker.program;

import org.jspecify.annotations.NullMarked;
