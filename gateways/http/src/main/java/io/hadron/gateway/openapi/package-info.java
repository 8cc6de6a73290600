/** The OpenAPI document, made from the table of routes. */
@NullMarked
package io.hadron.gateway.openapi;

import org.jspecify.annotations.NullMarked;
