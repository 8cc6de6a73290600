/** The plugin that reads and writes topics of a Kafka cluster. */
@NullMarked
package io.hadron.kafkaplugin;

import org.jspecify.annotations.NullMarked;
