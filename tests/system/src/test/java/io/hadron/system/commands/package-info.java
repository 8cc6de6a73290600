/** Tests of the command line against a real node. */
@NullMarked
package io.hadron.system.commands;

import org.jspecify.annotations.NullMarked;
