/**
 * The admin HTTP port: its connections and limits, the pages for monitoring, and the way to the
 * gateway.
 */
@NullMarked
package io.hadron.server.admin;

import org.jspecify.annotations.NullMarked;
