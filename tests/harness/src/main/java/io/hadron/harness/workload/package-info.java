/** The load that clients create during faults, and the record of all their operations. */
@NullMarked
package io.hadron.harness.workload;

import org.jspecify.annotations.NullMarked;
