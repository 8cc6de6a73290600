/** The commands of {@code hadron job}. */
@NullMarked
package io.hadron.cli.job;

import org.jspecify.annotations.NullMarked;
