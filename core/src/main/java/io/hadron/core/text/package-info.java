/** Text formats that several programs write. */
@NullMarked
package io.hadron.core.text;

import org.jspecify.annotations.NullMarked;
