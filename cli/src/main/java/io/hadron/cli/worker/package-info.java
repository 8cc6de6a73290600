/** The commands {@code hadron worker}. */
@NullMarked
package io.hadron.cli.worker;

import org.jspecify.annotations.NullMarked;
