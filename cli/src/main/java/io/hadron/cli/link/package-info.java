/** {@code hadron link}. */
@NullMarked
package io.hadron.cli.link;

import org.jspecify.annotations.NullMarked;
