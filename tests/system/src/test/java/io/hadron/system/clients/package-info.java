/**
 * The clients for Python and TypeScript. Each scenario runs for both, installed from their
 * packages.
 */
@NullMarked
package io.hadron.system.clients;

import org.jspecify.annotations.NullMarked;
