/**
 * Serves the console's files from the resources below {@code console/}. The console runs in the
 * browser and calls the HTTP API, so these files hold no data and need no caller.
 */
@NullMarked
package io.hadron.gateway.console;

import org.jspecify.annotations.NullMarked;
