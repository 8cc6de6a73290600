/**
 * The plugin for S3, SQS and Kinesis. Only the Account decides which host is called, and with which
 * keys.
 */
@NullMarked
package io.hadron.aws;

import org.jspecify.annotations.NullMarked;
