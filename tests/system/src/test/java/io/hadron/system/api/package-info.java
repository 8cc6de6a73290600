/** The HTTP API against the command line: both have the same operations, arguments and answers. */
@NullMarked
package io.hadron.system.api;

import org.jspecify.annotations.NullMarked;
