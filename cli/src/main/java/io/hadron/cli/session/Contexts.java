package io.hadron.cli.session;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.FileText;
import io.hadron.core.model.Spelling;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Named clusters, stored in {@code ~/.config/hadron/contexts.json}. Only the owner can read the
 * file, since it may contain tokens.
 */
public final class Contexts {
    private static final long LARGEST_FILE = 1 << 20;

    private final Path file;
    private final Map<String, Context> all = new TreeMap<>();
    private @Nullable String current;

    /** The settings of a cluster; null = not set. */
    public record Context(
            @Nullable String url, @Nullable String token, @Nullable String namespace) {}

    private Contexts(Path file) {
        this.file = file;
    }

    /** Reads the file. A missing file means that there are no contexts. */
    public static Contexts load(Env env) {
        Contexts contexts = new Contexts(file(env));
        if (!Files.isRegularFile(contexts.file)) {
            return contexts;
        }
        try {
            if (Files.size(contexts.file) > LARGEST_FILE) {
                throw contexts.unreadable("it is larger than 1 MiB", null);
            }
            contexts.read(Json.parse(FileText.decode(Files.readAllBytes(contexts.file))));
            return contexts;
        } catch (JsonProcessingException e) {
            throw contexts.unreadable(
                    "line " + e.getLocation().getLineNr() + ": " + e.getOriginalMessage(), e);
        } catch (IllegalArgumentException e) {
            throw contexts.unreadable(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw contexts.unreadable(String.valueOf(e.getMessage()), e);
        }
    }

    private static Path file(Env env) {
        String config = env.variable("XDG_CONFIG_HOME");
        String home = env.variable("HOME");
        Path base =
                config != null
                        ? Path.of(config)
                        : Path.of(home == null ? System.getProperty("user.home", ".") : home)
                                .resolve(".config");
        return base.resolve("hadron").resolve("contexts.json");
    }

    private OperationFailure unreadable(String why, @Nullable Throwable cause) {
        return new OperationFailure(
                FailureKind.FAILED,
                "cannot read " + file + ": " + why,
                "correct or delete the file; hadron context set NAME --url URL creates a new one",
                cause);
    }

    private void read(JsonNode root) {
        current = Json.text(root, "current");
        for (Map.Entry<String, JsonNode> entry : root.path("contexts").properties()) {
            JsonNode node = entry.getValue();
            all.put(
                    entry.getKey(),
                    new Context(
                            Json.text(node, "url"),
                            Json.text(node, "token"),
                            Json.text(node, "namespace")));
        }
    }

    /** Replaces the file atomically. */
    public void save() throws IOException {
        ObjectNode root = Json.object();
        root.put("current", current);
        ObjectNode nodes = root.putObject("contexts");
        all.forEach((name, context) ->
                nodes.putObject(name)
                        .put("url", context.url())
                        .put("token", context.token())
                        .put("namespace", context.namespace()));
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IOException(file + " is not a file in a directory");
        }
        Files.createDirectories(folder);
        PrivateFile.replace(file, (Json.pretty(root) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the contexts by name, sorted. */
    public Map<String, Context> all() {
        return all;
    }

    /** Returns the name of the current context; null = none. */
    public @Nullable String current() {
        return current;
    }

    public void use(@Nullable String name) {
        current = name;
    }

    /**
     * Returns the context with this name.
     *
     * @throws OperationFailure if there is no such context; suggests similar names
     */
    public Context require(String name) {
        Context context = all.get(name);
        if (context == null) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "there is no context " + name,
                    (Spelling.didYouMean(name, all.keySet())
                                    + " List all: hadron context list; create one: hadron context"
                                    + " set "
                                    + name
                                    + " --url hadron://HOST:7400")
                            .strip());
        }
        return context;
    }
}
