/** Runs a plugin in a test: alone with a fake context, or on real workers. */
@NullMarked
package io.hadron.pluginfixtures;

import org.jspecify.annotations.NullMarked;
