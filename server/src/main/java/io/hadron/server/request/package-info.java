/**
 * The adapter of the native protocol: it turns request frames into calls of {@link
 * io.hadron.server.api.Api}, and their answers into frames.
 */
@NullMarked
package io.hadron.server.request;

import org.jspecify.annotations.NullMarked;
