/**
 * Files that are written once, in a directory or an S3 bucket. Backups use an {@link
 * io.hadron.objectstore.ObjectStore}, which one process locks. The nodes of a tier share a {@link
 * io.hadron.objectstore.SharedStore}.
 */
@NullMarked
package io.hadron.objectstore;

import org.jspecify.annotations.NullMarked;
