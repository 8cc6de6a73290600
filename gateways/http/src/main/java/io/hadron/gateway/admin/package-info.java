/** The routes of administration. Each passes its parameters to the operation of its command. */
@NullMarked
package io.hadron.gateway.admin;

import org.jspecify.annotations.NullMarked;
