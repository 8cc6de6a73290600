/**
 * The places that keep the files of backups: directories and S3. This package knows nothing of the
 * files' contents.
 */
@NullMarked
package io.hadron.operations.backup.store;

import org.jspecify.annotations.NullMarked;
