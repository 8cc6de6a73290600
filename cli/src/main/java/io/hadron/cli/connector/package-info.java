/** The commands that show and steer connectors. */
@NullMarked
package io.hadron.cli.connector;

import org.jspecify.annotations.NullMarked;
