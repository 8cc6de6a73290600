/** Reads the files of a folder or a bucket as records, with the readers of {@code hadron pub}. */
@NullMarked
package io.hadron.worker.file;

import org.jspecify.annotations.NullMarked;
