/** The work of {@code hadron link}. */
@NullMarked
package io.hadron.operations.link;

import org.jspecify.annotations.NullMarked;
