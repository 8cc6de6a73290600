/**
 * Serves the readers of a partition that belong to no group: pushes, single fetches, and Kafka's
 * fetches and offset queries.
 */
@NullMarked
package io.hadron.control.fetch;

import org.jspecify.annotations.NullMarked;
