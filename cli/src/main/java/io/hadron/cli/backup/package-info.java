/** The commands of {@code hadron backup}. */
@NullMarked
package io.hadron.cli.backup;

import org.jspecify.annotations.NullMarked;
