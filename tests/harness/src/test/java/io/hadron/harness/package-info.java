/** Tests of the harness's command line. */
@NullMarked
package io.hadron.harness;

import org.jspecify.annotations.NullMarked;
