/** Tests of the survey of stores. */
@NullMarked
package io.hadron.harness.disk;

import org.jspecify.annotations.NullMarked;
