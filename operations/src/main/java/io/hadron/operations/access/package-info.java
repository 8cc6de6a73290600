/** Operations on access tokens, users and sessions. */
@NullMarked
package io.hadron.operations.access;

import org.jspecify.annotations.NullMarked;
