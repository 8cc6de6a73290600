package io.hadron.client;

import java.lang.reflect.InvocationTargetException;

/**
 * Finds the implementation of {@link HadronClient}, so that the API does not depend on the packages
 * that implement it.
 *
 * <p>The class is found by name, through the class loader of the API. A service file would be lost
 * in fat jars that drop {@code META-INF}.
 */
final class RuntimeLoader {
    /** One literal, so that tools that relocate packages rewrite it. */
    private static final String RUNTIME = "io.hadron.client.internal.ClientRuntime";

    private RuntimeLoader() {}

    static HadronClient connect(ClientOptions options) {
        try {
            return (HadronClient)
                    Class.forName(RUNTIME)
                            .getMethod("connect", ClientOptions.class)
                            .invoke(null, options);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("failed to connect", e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the client is incomplete: a tool that shrinks jars must keep " + RUNTIME, e);
        }
    }
}
