/** Answers the requests of operators on consumer groups. */
@NullMarked
package io.hadron.server.api.group;

import org.jspecify.annotations.NullMarked;
