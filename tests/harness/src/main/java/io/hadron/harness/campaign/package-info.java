/**
 * The program behind {@code .ci/campaigns}: runs the checks that are too long for the continuous
 * build, and writes their verdicts to the manual.
 */
@NullMarked
package io.hadron.harness.campaign;

import org.jspecify.annotations.NullMarked;
