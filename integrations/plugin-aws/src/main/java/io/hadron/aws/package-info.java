/** The plugin for S3, SQS and Kinesis. */
@NullMarked
package io.hadron.aws;

import org.jspecify.annotations.NullMarked;
