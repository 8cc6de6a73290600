/** Interceptors for Micrometer and OpenTelemetry. Each needs its library on the class path. */
@NullMarked
package io.hadron.client.observe;

import org.jspecify.annotations.NullMarked;
