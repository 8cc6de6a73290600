/**
 * Topics: messages that go from connection to connection, over all nodes, and touch neither shard
 * nor disk.
 */
@NullMarked
package io.hadron.server.topic;

import org.jspecify.annotations.NullMarked;
