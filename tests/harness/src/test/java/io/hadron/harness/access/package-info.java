/** Tests of the checkers for secured clusters. */
@NullMarked
package io.hadron.harness.access;

import org.jspecify.annotations.NullMarked;
