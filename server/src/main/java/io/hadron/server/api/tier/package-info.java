/** The requests that show and verify tiered storage. */
@NullMarked
package io.hadron.server.api.tier;

import org.jspecify.annotations.NullMarked;
