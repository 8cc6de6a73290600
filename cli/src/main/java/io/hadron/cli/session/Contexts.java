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
import java.util.Objects;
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

    /**
     * The settings of a cluster; null = not set.
     *
     * @param login the token of a session. It hides the token of the credentials until the logout
     */
    public record Context(
            @Nullable String url,
            Credentials credentials,
            @Nullable String namespace,
            @Nullable String login) {
        public static final Context EMPTY = new Context(null, Credentials.NONE, null, null);

        /** Returns the credentials that commands present. */
        public Credentials presented() {
            return login == null ? credentials : credentials.withToken(login);
        }

        @Override
        public String toString() {
            return "context of " + url;
        }
    }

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
            // The parser's message may quote a token.
            throw contexts.unreadable(
                    "line "
                            + e.getLocation().getLineNr()
                            + ", column "
                            + e.getLocation().getColumnNr()
                            + " is not valid JSON",
                    null);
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
                            new Credentials(
                                    Json.text(node, "token"),
                                    path(node, "tokenFile"),
                                    path(node, "ca"),
                                    path(node, "clientCert"),
                                    path(node, "clientKey")),
                            Json.text(node, "namespace"),
                            Json.text(node, "login")));
        }
    }

    private @Nullable Path path(JsonNode node, String field) {
        String text = Json.text(node, field);
        return text == null ? null : file.toAbsolutePath().resolveSibling(text);
    }

    private static void write(Context context, ObjectNode node) {
        Credentials credentials = context.credentials();
        node.put("url", context.url())
                .put("token", credentials.token())
                .put("namespace", context.namespace())
                .put("tokenFile", Objects.toString(credentials.tokenFile(), null))
                .put("ca", Objects.toString(credentials.ca(), null))
                .put("clientCert", Objects.toString(credentials.clientCert(), null))
                .put("clientKey", Objects.toString(credentials.clientKey(), null))
                .put("login", context.login());
    }

    /** Replaces the file atomically. */
    public void save() throws IOException {
        ObjectNode root = Json.object();
        root.put("current", current);
        ObjectNode nodes = root.putObject("contexts");
        all.forEach((name, context) -> write(context, nodes.putObject(name)));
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
