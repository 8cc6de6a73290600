/** The connector worker: a client that runs the connectors and jobs of one namespace. */
@NullMarked
package io.hadron.worker;

import org.jspecify.annotations.NullMarked;
