/** The source {@code outbox}: the connector for out tables, with its database as an Account. */
@NullMarked
package io.hadron.worker.outbox;

import org.jspecify.annotations.NullMarked;
