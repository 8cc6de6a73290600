/** Tables for people, whose columns read the records that operations return. */
@NullMarked
package io.hadron.cli.table;

import org.jspecify.annotations.NullMarked;
