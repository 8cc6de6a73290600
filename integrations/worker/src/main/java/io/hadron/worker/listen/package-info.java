/** Runs a listener, and has the sources {@code tcp} and {@code udp}. */
@NullMarked
package io.hadron.worker.listen;

import org.jspecify.annotations.NullMarked;
