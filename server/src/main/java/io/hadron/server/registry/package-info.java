/** The HTTP client of a schema registry, for nodes and for the command line. It only reads. */
@NullMarked
package io.hadron.server.registry;

import org.jspecify.annotations.NullMarked;
