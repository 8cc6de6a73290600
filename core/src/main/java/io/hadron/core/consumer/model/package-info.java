/** The immutable inputs, entries, effects and reports of consumer groups. */
@NullMarked
package io.hadron.core.consumer.model;

import org.jspecify.annotations.NullMarked;
