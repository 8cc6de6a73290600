/** Reads the reports of workers, and decides which workers live. */
@NullMarked
package io.hadron.operations.worker;

import org.jspecify.annotations.NullMarked;
