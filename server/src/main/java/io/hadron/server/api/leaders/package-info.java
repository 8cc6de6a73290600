/** Turns the metadata into the lists of nodes and leaders that clients get. */
@NullMarked
package io.hadron.server.api.leaders;

import org.jspecify.annotations.NullMarked;
