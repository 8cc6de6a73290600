/**
 * Disk faults: power failures, full disks, blocked writes, failing syncs, damaged files and
 * restored backups.
 */
@NullMarked
package io.hadron.harness.disk;

import org.jspecify.annotations.NullMarked;
