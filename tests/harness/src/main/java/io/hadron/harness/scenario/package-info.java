/** The scenarios of the harness: faults, load and expectations. */
@NullMarked
package io.hadron.harness.scenario;

import org.jspecify.annotations.NullMarked;
