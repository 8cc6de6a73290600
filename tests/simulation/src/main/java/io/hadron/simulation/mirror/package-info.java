/**
 * The run with a mirror or backups. Its drivers stand in for a node's links and for the backup
 * commands, and leave the decisions to the real code.
 */
@NullMarked
package io.hadron.simulation.mirror;

import org.jspecify.annotations.NullMarked;
