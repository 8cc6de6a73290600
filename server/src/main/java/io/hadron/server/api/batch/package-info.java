/** Checks the record batches of requests before they reach a shard. */
@NullMarked
package io.hadron.server.api.batch;

import org.jspecify.annotations.NullMarked;
