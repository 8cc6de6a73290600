/**
 * The door of a node, for every protocol. Each operation is a row of a {@link
 * io.hadron.server.api.Table}, and {@link io.hadron.server.api.ApiConnection} calls it after the
 * check of its needs. Features have their tables in the packages below. A wall keeps protocols from
 * the handlers and their parts, so none can avoid the check.
 */
@NullMarked
package io.hadron.server.api;

import org.jspecify.annotations.NullMarked;
