/** Tests of the released test program, with a client that the test controls. */
@NullMarked
package io.hadron.harness.released;

import org.jspecify.annotations.NullMarked;
