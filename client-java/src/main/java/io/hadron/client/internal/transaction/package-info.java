/**
 * Transactions. The application fills a draft on its own threads; the event loop sends the draft to
 * a transaction controller and finds out the outcome.
 */
@NullMarked
package io.hadron.client.internal.transaction;

import org.jspecify.annotations.NullMarked;
