/** The document and the worker as code sees them: options, settings, secrets and memory. */
@NullMarked
package io.hadron.worker.context;

import org.jspecify.annotations.NullMarked;
