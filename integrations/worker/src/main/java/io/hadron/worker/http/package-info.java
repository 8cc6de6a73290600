/** The sink {@code webhook} and the source {@code http}, with their HTTP/1.1 client. */
@NullMarked
package io.hadron.worker.http;

import org.jspecify.annotations.NullMarked;
