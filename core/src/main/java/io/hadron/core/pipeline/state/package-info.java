/**
 * The stored state of pipelines, the appliers that change it, and its formats in snapshots and
 * rows. Only this package writes that state: others read it, and pass entries to {@link
 * io.hadron.core.pipeline.state.OpenLogRecord}. The few public setters concern a leader's offers,
 * which are not stored.
 */
@NullMarked
package io.hadron.core.pipeline.state;

import org.jspecify.annotations.NullMarked;
