/** The disk without a broker: its limit, and its page cache. */
@NullMarked
package io.hadron.bench.disk;

import org.jspecify.annotations.NullMarked;
