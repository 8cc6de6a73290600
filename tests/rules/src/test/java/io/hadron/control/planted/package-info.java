/** Offenders that the rules must catch. */
@NullMarked
package io.hadron.control.planted;

import org.jspecify.annotations.NullMarked;
