/** Lists, chooses and verifies the points of a backup, without a cluster. */
@NullMarked
package io.hadron.operations.backup.inspect;

import org.jspecify.annotations.NullMarked;
