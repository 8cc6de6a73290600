/** Finds the troubles of a cluster that need a person, for the console and for {@code doctor}. */
@NullMarked
package io.hadron.operations.finding;

import org.jspecify.annotations.NullMarked;
