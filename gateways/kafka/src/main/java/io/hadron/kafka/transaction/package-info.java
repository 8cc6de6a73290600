/**
 * Producer ids and transactions. The handlers only translate: the transaction controllers decide.
 */
@NullMarked
package io.hadron.kafka.transaction;

import org.jspecify.annotations.NullMarked;
