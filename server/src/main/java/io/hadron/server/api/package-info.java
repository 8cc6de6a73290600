/**
 * The door of a node, for every protocol. {@link io.hadron.server.api.DataOperations} and {@link
 * io.hadron.server.api.AdminOperations} list the operations with their needs, and {@link
 * io.hadron.server.api.ApiConnection} calls them. The handlers are private to this package, so no
 * protocol can avoid the check.
 */
@NullMarked
package io.hadron.server.api;

import org.jspecify.annotations.NullMarked;
