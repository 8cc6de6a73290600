package io.hadron.server.config;

import io.hadron.core.model.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Builds a {@link ServerConfig} from defaults, a YAML file and environment variables, in this
 * order.
 */
public final class ConfigLoader {
    private static final long MAX_FILE_BYTES = 4 << 20;

    private static final KnownSettings KNOWN = new KnownSettings(ServerConfig.class);

    private ConfigLoader() {}

    /**
     * The environment without the variables that Kubernetes and Docker set for services. The
     * variables of a service named {@code hadron-admin} would look like settings.
     */
    public static Map<String, String> ownVariables(Map<String, String> environment) {
        return ServiceVariables.remove(environment);
    }

    /**
     * Reads a file and the {@code HADRON_...} variables of an environment. Variables win over the
     * file.
     *
     * @throws ConfigException with all problems
     */
    public static ServerConfig load(Path file, Map<String, String> environment) {
        return build(file.toString(), readFile(file), environment);
    }

    /**
     * Reads the {@code HADRON_...} variables of an environment; other settings have their defaults.
     *
     * @throws ConfigException with all problems
     */
    public static ServerConfig fromEnvironment(Map<String, String> environment) {
        return build("environment", "", environment);
    }

    /**
     * Reads YAML text.
     *
     * @param label names the text in problems
     * @throws ConfigException with all problems
     */
    public static ServerConfig parse(String label, String yaml) {
        return build(label, yaml, Map.of());
    }

    private static ServerConfig build(String label, String yaml, Map<String, String> environment) {
        return (ServerConfig) build(KNOWN, label, yaml, environment);
    }

    /** Returns the record at the root of the known settings. */
    static Object build(
            KnownSettings known, String label, String yaml, Map<String, String> environment) {
        List<ConfigProblem> problems = new ArrayList<>();
        Map<String, Given> values = new ConfigSource(label, known, problems::add).readFile(yaml);
        values.putAll(readVariables(known, environment, problems::add));
        Given.Settings settings = new Given.Settings(values, new Given.Origin(label, 0));
        Object config = new ConfigBinder(environment, problems::add).bind(known.root(), settings);
        if (config instanceof ServerConfig server && problems.isEmpty()) {
            SecurityChoices.problems(server, values)
                    .forEach(message -> problems.add(settings.origin().problem(message)));
        }
        if (config == null || !problems.isEmpty()) {
            throw new ConfigException(inOrder(problems, label));
        }
        return config;
    }

    /** Problems of the file by line, then problems of variables. */
    private static List<ConfigProblem> inOrder(List<ConfigProblem> problems, String label) {
        List<ConfigProblem> sorted = new ArrayList<>(problems);
        sorted.sort(
                Comparator.comparingInt(problem ->
                        problem.source().equals(label) && problem.line() > 0
                                ? problem.line()
                                : Integer.MAX_VALUE));
        return sorted;
    }

    private static String readFile(Path file) {
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw refused(file, "larger than " + MAX_FILE_BYTES + " bytes");
            }
            return FileText.decode(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw refused(file, "no such file");
        } catch (IllegalArgumentException e) {
            throw refused(file, e.getMessage() + ": save the file as UTF-8");
        } catch (IOException e) {
            throw refused(file, "cannot be read: " + e.getMessage());
        }
    }

    private static ConfigException refused(Path file, String message) {
        return new ConfigException(List.of(new ConfigProblem(file.toString(), 0, message)));
    }

    private static Map<String, Given> readVariables(
            KnownSettings known,
            Map<String, String> environment,
            Consumer<ConfigProblem> problems) {
        Map<String, Given> values = new LinkedHashMap<>();
        for (Map.Entry<String, String> entry : ownVariables(environment).entrySet()) {
            String variable = entry.getKey();
            String given = entry.getValue();
            // An env file that was saved on Windows leaves a carriage return at the end.
            String text = given.endsWith("\r") ? given.stripTrailing() : given;
            SettingKey key = known.keyOf(variable);
            if (key != null) {
                ConfigSource source = new ConfigSource(variable, known, problems);
                values.put(key.name(), source.readVariable(key, text));
            } else if (known.looksLikeSetting(variable)) {
                problems.accept(new ConfigProblem(variable, 0, known.unknownVariable(variable)));
            }
        }
        return values;
    }
}
