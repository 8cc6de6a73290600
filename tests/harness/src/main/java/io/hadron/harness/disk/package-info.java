/** Damages and examines the files of stopped nodes. */
@NullMarked
package io.hadron.harness.disk;

import org.jspecify.annotations.NullMarked;
