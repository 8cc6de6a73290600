/** Tests of the recorder, the measurements and the checker. */
@NullMarked
package io.hadron.harness.workload;

import org.jspecify.annotations.NullMarked;
