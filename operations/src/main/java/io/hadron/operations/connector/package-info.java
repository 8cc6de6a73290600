/** Shows and steers connectors, through the streams and groups that they own. */
@NullMarked
package io.hadron.operations.connector;

import org.jspecify.annotations.NullMarked;
