/** Text formats that the client writes. */
@NullMarked
package io.hadron.client.internal.text;

import org.jspecify.annotations.NullMarked;
