/**
 * Tests of the simulated disk faults. If a simulated power failure lost no data, scenarios with it
 * would prove nothing.
 */
@NullMarked
package io.hadron.harness.disk;

import org.jspecify.annotations.NullMarked;
