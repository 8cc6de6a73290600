package io.hadron.harness.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Builds C libraries with gcc that intercept a node's system calls. */
public final class SharedLibrary {
    private SharedLibrary() {}

    /**
     * Builds a library, unless it already exists.
     *
     * @param name name of the C source in the resources, without {@code .c}
     */
    public static Path build(String name, Path work) throws IOException, InterruptedException {
        Path source = work.resolve(name + ".c");
        Path library = work.resolve(name + ".so");
        if (!Files.exists(library)) {
            String resource = "/" + name + ".c";
            try (InputStream in = SharedLibrary.class.getResourceAsStream(resource)) {
                Files.copy(Objects.requireNonNull(in, resource), source);
            }
            Commands.run(
                    "gcc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl");
        }
        return library;
    }
}
