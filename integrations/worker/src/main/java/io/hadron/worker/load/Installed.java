package io.hadron.worker.load;

import io.hadron.operations.OperationFailure;
import io.hadron.operations.plugin.Use;
import io.hadron.plugin.Factory;
import io.hadron.plugin.Fatal;
import io.hadron.worker.program.ProgramPlugin;
import io.hadron.worker.program.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One version of a plugin in a folder of its own. */
final class Installed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Installed.class);

    /** Writes the verified content of a version. */
    interface Content {
        void writeTo(Path file) throws IOException;
    }

    private final String name;
    private final Path folder;
    private Factories factories = new Factories(List.of());
    private @Nullable PluginLoader loader;
    private @Nullable ProgramPlugin program;

    /** Throws {@link Fatal} if the code cannot be loaded. */
    Installed(Workspace workspace, String name, boolean isJar, Content content) throws IOException {
        this.name = name;
        this.folder = workspace.newFolder();
        try {
            content.writeTo(file());
            if (isJar) {
                load();
            } else {
                program = new ProgramPlugin(workspace, name, file());
            }
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void load() throws IOException {
        loader = new PluginLoader(name, file());
        try {
            factories = new Factories(loader.factories());
        } catch (OperationFailure e) {
            throw new Fatal(e.text() + ". " + e.advice());
        } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
            throw new Fatal("The plugin " + name + " cannot be loaded. Correct the jar.", e);
        }
    }

    private Path file() {
        return folder.resolve(name);
    }

    /**
     * Some systems delete old temporary files. An open jar survives that, but a program does not.
     */
    boolean isLost() {
        return program != null && !Files.exists(file());
    }

    Factories factories() {
        return factories;
    }

    Factory factory(Use use, String type, Consumer<String> log) {
        if (program != null) {
            return program.factory(use, log);
        }
        return factories
                .named(use, type)
                .or(() -> type.equals(name) ? factories.only(use) : Optional.empty())
                .orElseThrow(() ->
                        new Fatal(
                                "The plugin "
                                        + name
                                        + " has no "
                                        + use.word()
                                        + " "
                                        + type
                                        + ". Name one of its types: "
                                        + String.join(", ", factories.types())
                                        + "."));
    }

    @Override
    public void close() {
        try {
            if (loader != null) {
                loader.close();
            }
        } catch (IOException e) {
            LOG.warn("The plugin {} failed to close: {}", name, e.toString());
        }
        Workspace.delete(folder);
    }
}
