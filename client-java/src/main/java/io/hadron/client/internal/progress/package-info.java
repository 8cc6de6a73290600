/**
 * Reads and installs the progress of groups, pipelines and Kafka's groups, for links and backups.
 * Not for applications.
 */
@NullMarked
package io.hadron.client.internal.progress;

import org.jspecify.annotations.NullMarked;
