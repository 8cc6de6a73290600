/** The commands of the connector for out tables. */
@NullMarked
package io.hadron.cli.outbox;

import org.jspecify.annotations.NullMarked;
