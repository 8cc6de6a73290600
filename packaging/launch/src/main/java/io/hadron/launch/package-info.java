/**
 * Nodes as processes on this machine: their command, their life, their ports and their folders.
 * Needs only the JDK.
 */
@NullMarked
package io.hadron.launch;

import org.jspecify.annotations.NullMarked;
