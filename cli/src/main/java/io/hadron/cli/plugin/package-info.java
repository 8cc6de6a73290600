/** The commands {@code hadron plugin}. */
@NullMarked
package io.hadron.cli.plugin;

import org.jspecify.annotations.NullMarked;
