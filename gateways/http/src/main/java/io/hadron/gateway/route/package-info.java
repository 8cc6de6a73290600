/**
 * The table of routes, and the way of a request through it: guards, parameters, answers and errors.
 */
@NullMarked
package io.hadron.gateway.route;

import org.jspecify.annotations.NullMarked;
