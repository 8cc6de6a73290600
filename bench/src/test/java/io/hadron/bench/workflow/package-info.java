/** Tests of the workflow load. */
@NullMarked
package io.hadron.bench.workflow;

import org.jspecify.annotations.NullMarked;
