/** An application written for a released version. It must never be changed for a new version. */
@NullMarked
package io.hadron.harness.released;

import org.jspecify.annotations.NullMarked;
