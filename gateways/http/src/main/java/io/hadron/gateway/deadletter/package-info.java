/** The routes of dead letters. */
@NullMarked
package io.hadron.gateway.deadletter;

import org.jspecify.annotations.NullMarked;
