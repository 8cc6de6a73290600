/** Turns keys and values that name a schema of a registry into JSON, in bounded memory and time. */
@NullMarked
package io.hadron.operations.decode;

import org.jspecify.annotations.NullMarked;
