/**
 * The work of the commands, as functions from a {@link io.hadron.operations.Call} and typed
 * arguments to records, whose components are the fields of the public JSON. An operation prints
 * nothing, reads no file and starts no process, so a server can run it for a remote caller. Objects
 * are named as {@code namespace/name}. This package holds the parts that all subjects share.
 */
@NullMarked
package io.hadron.operations;

import org.jspecify.annotations.NullMarked;
