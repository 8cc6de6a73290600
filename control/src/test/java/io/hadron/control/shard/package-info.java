@NullMarked
package io.hadron.control.shard;

import org.jspecify.annotations.NullMarked;
