package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A client, which is packaged and installed outside the checkout at its first use. */
public enum Client {
    PYTHON("python", "tests", ".py"),
    PYTHON_ASYNC("python", "tests", ".py"),
    TYPESCRIPT("typescript", "test", ".mjs");

    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final int NO_TOOLS = 3;

    /** Links the interpreter, since {@code python3} may be the slow script of a version manager. */
    private static final String INSTALL_PYTHON =
            """
            "$0/packaging/build-client" python .
            python=$(python3 -c 'import pip, sys; print(sys.executable)') || exit 3
            "$python" -m pip install --no-index --disable-pip-version-check --target packages *.whl
            ln -s "$python" python3
            """;

    /** The compiler is slow, so all test processes share the package of the same sources. */
    private static final String INSTALL_TYPESCRIPT =
            """
            sum=$(find "$0"/{LICENSE,packaging/build-client,integrations/typescript} \\
                -name node_modules -prune -o -type f -exec cksum {} + | sort | cksum | tr ' ' -)
            kept=$0/tests/system/target/client-$sum.tgz
            if [ ! -f "$kept" ]; then
                "$0/packaging/build-client" typescript .
                mv ./*.tgz "$kept.$$"
                mv "$kept.$$" "$kept"
            fi
            cp "$kept" client.tgz
            npm install --prefix . --offline --no-audit --no-update-notifier ./client.tgz
            """;

    private static final Map<String, Path> INSTALLED = new HashMap<>();

    final String language;
    private final String programs;
    private final String ending;

    Client(String language, String programs, String ending) {
        this.language = language;
        this.programs = programs;
        this.ending = ending;
    }

    /**
     * Returns the folder with the package, the test programs and the examples. Skips the test
     * without the language's tools.
     */
    public Path home() {
        synchronized (INSTALLED) {
            return INSTALLED.computeIfAbsent(language, _ -> unchecked(this::install));
        }
    }

    /** Starts one of the programs in a working directory. */
    public Program start(
            Path folder, Map<String, String> variables, String program, String... arguments) {
        String python = home().resolve("python3").toString();
        List<String> command =
                new ArrayList<>(this == TYPESCRIPT ? List.of("node") : List.of(python, "-u"));
        command.add(home().resolve(program + ending).toString());
        command.addAll(List.of(arguments));
        Map<String, String> all = new HashMap<>(variables);
        all.put("CLIENT", name());
        all.put("PYTHONPATH", home().resolve("packages").toString());
        return new Program(folder, all, command);
    }

    private Path install() throws IOException {
        Path home = Files.createTempDirectory("hadron-" + language);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() ->
                                unchecked(() -> {
                                    FileTrees.delete(home);
                                    return home;
                                })));
        String install = this == TYPESCRIPT ? INSTALL_TYPESCRIPT : INSTALL_PYTHON;
        String script =
                """
                cp "$0/integrations/$1/$2"/*$3 "$0"/examples/http/{*$3,shop.yaml} .
                """;
        try (Program shell =
                new Program(
                        home,
                        Map.of(),
                        List.of(
                                "bash",
                                "-ec",
                                script + install,
                                ROOT.toString(),
                                language,
                                programs,
                                ending))) {
            assumeFalse(shell.awaitExit() == NO_TOOLS, shell::toString);
            shell.awaitSuccess();
        }
        return home;
    }
}
