/** Tests of sustained loads. */
@NullMarked
package io.hadron.bench.sustain;

import org.jspecify.annotations.NullMarked;
