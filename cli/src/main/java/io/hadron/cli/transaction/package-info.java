/** The commands that list, describe and end transactions. */
@NullMarked
package io.hadron.cli.transaction;

import org.jspecify.annotations.NullMarked;
