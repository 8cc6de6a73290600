/** The routes that tell what is wrong and what is flowing, and the sharing of polled answers. */
@NullMarked
package io.hadron.gateway.insight;

import org.jspecify.annotations.NullMarked;
