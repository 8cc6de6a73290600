/**
 * The files of a backup: chains of points, each with a manifest and packs. The format is stored
 * data, which every later version reads. Nothing that is read from a file is trusted.
 */
@NullMarked
package io.hadron.operations.backup.format;

import org.jspecify.annotations.NullMarked;
