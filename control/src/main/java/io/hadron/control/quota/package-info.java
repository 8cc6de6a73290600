/** Measures the disk use of namespaces, and holds them to their quotas. */
@NullMarked
package io.hadron.control.quota;

import org.jspecify.annotations.NullMarked;
