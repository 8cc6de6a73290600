/** Connects a node to the S3 bucket or the shared directory that holds its tier. */
@NullMarked
package io.hadron.tier;

import org.jspecify.annotations.NullMarked;
