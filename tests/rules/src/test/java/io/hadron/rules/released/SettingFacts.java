package io.hadron.rules.released;

import static io.hadron.rules.Project.ROOT;

import io.hadron.server.config.ConfigReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Settings of the server, and the environment variables of server, client and launcher. */
final class SettingFacts {
    private static final Pattern VARIABLE = Pattern.compile("HADRON_[A-Z0-9_]*[A-Z0-9]");

    /** Between the launcher and the project's own tests. */
    private static final Set<String> INTERNAL =
            Set.of("HADRON_NODE_CLASS_PATH", "HADRON_NODE_JVM", "HADRON_TEST_JAVA17");

    private SettingFacts() {}

    static Facts all() throws IOException {
        Facts facts = new Facts();
        for (ConfigReference.Group group : ConfigReference.groups()) {
            for (ConfigReference.Row row : group.rows()) {
                // A setting may become a list, which still takes one value, but not the reverse.
                String type = row.type().replaceFirst("^list of ", "");
                facts.add("setting/" + row.name(), type + ", default " + row.defaultText());
                if (!type.equals(row.type())) {
                    facts.add("setting/" + row.name() + "/list");
                }
                if (!row.variable().isEmpty()) {
                    facts.add("variable/" + row.variable());
                }
            }
        }
        for (String place :
                List.of(
                        "hadron",
                        "packaging/launcher",
                        "packaging/clone",
                        "deploy/docker",
                        "cli/src/main",
                        "server/src/main")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    addVariables(facts, Files.readString(file));
                }
            }
        }
        return facts;
    }

    private static void addVariables(Facts facts, String source) {
        Matcher variable = VARIABLE.matcher(source);
        while (variable.find()) {
            if (!INTERNAL.contains(variable.group())) {
                facts.add("variable/" + variable.group());
            }
        }
    }
}
