/** Tests of the rules of key compaction. */
@NullMarked
package io.hadron.core.compaction;

import org.jspecify.annotations.NullMarked;
