/** The load of the rows that compare workflow engines: three steps that pass their input on. */
@NullMarked
package io.hadron.bench.workflow;

import org.jspecify.annotations.NullMarked;
