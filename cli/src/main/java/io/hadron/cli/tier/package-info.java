/** The commands of tiered storage. */
@NullMarked
package io.hadron.cli.tier;

import org.jspecify.annotations.NullMarked;
