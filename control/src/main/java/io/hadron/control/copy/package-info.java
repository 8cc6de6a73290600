/** Pushes a partition to a mirror or a backup, after a check that the copy continues this log. */
@NullMarked
package io.hadron.control.copy;

import org.jspecify.annotations.NullMarked;
