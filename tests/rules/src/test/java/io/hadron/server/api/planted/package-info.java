/** An offender against the wall around the operations. */
@NullMarked
package io.hadron.server.api.planted;

import org.jspecify.annotations.NullMarked;
