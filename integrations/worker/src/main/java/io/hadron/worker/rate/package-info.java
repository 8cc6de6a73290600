/**
 * Rate limits that hold across all workers. Each limit is one message that the workers pass around.
 */
@NullMarked
package io.hadron.worker.rate;

import org.jspecify.annotations.NullMarked;
