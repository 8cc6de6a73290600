/**
 * The means that all handlers share: partitions, shards, fresh metadata, and the failure of a
 * request.
 */
@NullMarked
package io.hadron.server.api.calls;

import org.jspecify.annotations.NullMarked;
