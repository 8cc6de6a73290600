/**
 * The log of a consumer controller, which several machines share: replay, snapshots and heap. It
 * knows the machines only as {@link io.hadron.control.journal.LogMachine}.
 */
@NullMarked
package io.hadron.control.journal;

import org.jspecify.annotations.NullMarked;
