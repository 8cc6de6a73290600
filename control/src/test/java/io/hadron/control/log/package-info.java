/** What comes in from other replicas. */
@NullMarked
package io.hadron.control.log;

import org.jspecify.annotations.NullMarked;
