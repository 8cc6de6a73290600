/** The export and import of a pipeline's state, for links and backups. */
@NullMarked
package io.hadron.core.pipeline.copy;

import org.jspecify.annotations.NullMarked;
