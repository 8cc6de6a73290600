/** The documents of workers, and the records that workers write and the status reads. */
@NullMarked
package io.hadron.operations.work;

import org.jspecify.annotations.NullMarked;
