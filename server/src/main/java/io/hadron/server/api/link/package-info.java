/** The requests about mirrors and their sources, and the place where the copier attaches. */
@NullMarked
package io.hadron.server.api.link;

import org.jspecify.annotations.NullMarked;
