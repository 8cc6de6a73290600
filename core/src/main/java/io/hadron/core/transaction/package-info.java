/**
 * The transaction controller: it gives out ids, collects the answers of the participants, logs
 * commits, and knows every outcome. The protocol is specified in
 * docs/internals/spec/Transactions.tla.
 */
@NullMarked
package io.hadron.core.transaction;

import org.jspecify.annotations.NullMarked;
