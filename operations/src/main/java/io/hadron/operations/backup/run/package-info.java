/**
 * The work of {@code hadron backup run}: copies a running cluster, finds a consistent cut, and
 * deletes old chains.
 */
@NullMarked
package io.hadron.operations.backup.run;

import org.jspecify.annotations.NullMarked;
