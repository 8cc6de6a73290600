/**
 * Keeps the documents of a namespace running on this worker: opens, replaces and drains their tasks
 * and services.
 */
@NullMarked
package io.hadron.worker.host;

import org.jspecify.annotations.NullMarked;
