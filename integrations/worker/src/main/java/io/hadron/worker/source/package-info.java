/** The tasks of a source connector, which read splits from their checkpoints. */
@NullMarked
package io.hadron.worker.source;

import org.jspecify.annotations.NullMarked;
