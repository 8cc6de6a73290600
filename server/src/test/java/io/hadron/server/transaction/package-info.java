/** Transactions of the Java client against a node in this process. */
@NullMarked
package io.hadron.server.transaction;

import org.jspecify.annotations.NullMarked;
