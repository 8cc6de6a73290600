/**
 * The interfaces of code that workers run. A plugin is a jar that lists its {@link
 * io.hadron.plugin.Factory} classes in {@code META-INF/services/io.hadron.plugin.Factory}.
 *
 * <p>Interfaces that plugins implement only gain default methods. The worker implements {@code
 * Context}, {@code Settings}, {@code Emitter} and {@code Splits}, which may gain any method.
 */
@NullMarked
package io.hadron.plugin;

import org.jspecify.annotations.NullMarked;
