/**
 * Checks, stores, lists and fetches plugins. Nodes run this code for the HTTP API, so it never
 * loads a class of a plugin.
 */
@NullMarked
package io.hadron.operations.plugin;

import org.jspecify.annotations.NullMarked;
