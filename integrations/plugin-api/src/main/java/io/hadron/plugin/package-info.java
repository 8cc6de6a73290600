/**
 * The interfaces of code that workers run. A plugin is a jar that lists its {@link
 * io.hadron.plugin.Factory} classes in {@code META-INF/services/io.hadron.plugin.Factory}.
 */
@NullMarked
package io.hadron.plugin;

import org.jspecify.annotations.NullMarked;
