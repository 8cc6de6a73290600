/**
 * Restores a point of a backup into a running cluster. All checks come before the first change. The
 * state of a restore lies in the cluster, so the same command resumes it from any machine.
 */
@NullMarked
package io.hadron.operations.backup.restore;

import org.jspecify.annotations.NullMarked;
