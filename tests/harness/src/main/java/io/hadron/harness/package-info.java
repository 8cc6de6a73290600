/**
 * The command {@code hadron harness}: injects faults into real nodes and checks what clients saw.
 */
@NullMarked
package io.hadron.harness;

import org.jspecify.annotations.NullMarked;
