/** Tests of the page of benchmarks. */
@NullMarked
package io.hadron.bench.page;

import org.jspecify.annotations.NullMarked;
