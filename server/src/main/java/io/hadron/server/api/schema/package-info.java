/** Checks changes of the schema, and sends commands to the cluster controller. */
@NullMarked
package io.hadron.server.api.schema;

import org.jspecify.annotations.NullMarked;
