/**
 * The plugin for Kafka. Only the Account decides which brokers are called, and with which settings.
 */
@NullMarked
package io.hadron.kafkaplugin;

import org.jspecify.annotations.NullMarked;
