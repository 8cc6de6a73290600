/**
 * The immutable values of pipelines: the entries of the log with their codecs, the generations of
 * rules, and the limits. It imports no other package of pipelines.
 */
@NullMarked
package io.hadron.core.pipeline.model;

import org.jspecify.annotations.NullMarked;
