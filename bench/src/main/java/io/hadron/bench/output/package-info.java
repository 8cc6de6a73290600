/** The output formats that all benchmark commands share. */
@NullMarked
package io.hadron.bench.output;

import org.jspecify.annotations.NullMarked;
