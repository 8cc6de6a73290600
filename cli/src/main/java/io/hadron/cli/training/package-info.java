/** Runs that the launcher records in the start caches. */
@NullMarked
package io.hadron.cli.training;

import org.jspecify.annotations.NullMarked;
