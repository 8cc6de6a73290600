/** The rules of a backup: when commits wait, and when a cut of a running cluster is consistent. */
@NullMarked
package io.hadron.core.backup;

import org.jspecify.annotations.NullMarked;
