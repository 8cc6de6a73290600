/** The commands for topics. */
@NullMarked
package io.hadron.cli.topic;

import org.jspecify.annotations.NullMarked;
