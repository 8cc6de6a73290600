/**
 * The connector that publishes the rows of a database table to OutTable streams, each exactly once.
 */
@NullMarked
package io.hadron.outbox;

import org.jspecify.annotations.NullMarked;
