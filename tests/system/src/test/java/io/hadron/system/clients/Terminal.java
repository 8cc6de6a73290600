package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shell in which a tutorial is followed. The node and the worker are processes, on free ports.
 * The other commands of Hadron run in this process, which saves a JVM for each.
 */
final class Terminal implements AutoCloseable {
    private static final String START_NODE = "hadron server dev > node.log 2>&1 & node=$!";
    private static final String AS_WORKER = " & worker=$!";
    private static final String FAILS = "# exits with 1";

    /** These commands only look, so a reader would repeat them until the work is done. */
    private static final Pattern LOOKS = Pattern.compile("hadron (peek|pipeline instances) .*");

    /** Times, durations, random ids, and the name of an exception. */
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:[\\d.]+|\\b(\\d+m)?[\\d.]+m?s\\b"
                            + "|[0-9a-f-]{36,}|[\\w.]+(Error|Exception):");

    private final int port = LocalPorts.free();
    private final int httpPort = LocalPorts.free();
    private final Path folder;
    private final Map<String, String> variables;
    private String classPath = "";
    private @Nullable NodeProcess node;
    private @Nullable Program worker;

    Terminal(Path folder, Map<String, String> variables) {
        this.folder = folder;
        this.variables = variables;
    }

    void save(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), withPorts(text));
    }

    /** Runs a command and compares its output. A line {@code ...} stands for any lines. */
    void expect(String command, String output) throws Exception {
        if (LOOKS.matcher(command).matches()) {
            patiently()
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> compare(command, output));
        } else {
            compare(command, output);
        }
    }

    private void compare(String command, String output) throws Exception {
        String pattern =
                stable(output)
                        .map(line -> line.equals("...\n") ? "(.*\n)*" : Pattern.quote(line))
                        .collect(Collectors.joining());
        String printed = run(withPorts(command));
        assertThat(stable(printed).collect(Collectors.joining()))
                .withFailMessage("$ %s%n%s%nbut the page has:%n%s", command, printed, output)
                .matches(pattern);
    }

    private static Stream<String> stable(String text) {
        return VARIABLE.matcher(text)
                .replaceAll("_")
                .lines()
                .map(line -> line.strip().replaceAll(" +", " ") + "\n");
    }

    private String withPorts(String text) {
        return text.replace(":7400", ":" + port).replace(":7480", ":" + httpPort);
    }

    private String run(String command) throws Exception {
        if (command.equals(START_NODE)) {
            node =
                    NodeCommand.java(Jvm.frugalFlags(), Jvm.ownClasses())
                            .clearSettings()
                            .set("HADRON_STORAGE_RESERVE", "1MiB")
                            .dev(folder.resolve("data"), port, httpPort)
                            .start("node");
            node.awaitReady(PATIENCE);
        } else if (command.startsWith("cp \"$LIB\"/{")) {
            classPath = classPathOf(jarsIn(command));
        } else if (command.endsWith(AS_WORKER)) {
            String java =
                    "'%s' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s'"
                            .formatted(Jvm.program("java"), classPath);
            worker =
                    shell(
                            "exec env "
                                    + command.replace(AS_WORKER, "").replace("java -cp '*'", java));
        } else if (command.startsWith("kill ")) {
            kill(command);
        } else if (command.startsWith("hadron ")) {
            return hadron(command);
        } else {
            try (Program program = shell(command)) {
                program.awaitSuccess();
                return program.toString();
            }
        }
        return "";
    }

    /** Returns the names in the first {@code "$LIB"/{a,b}.jar} of a text. */
    static List<String> jarsIn(String text) {
        return List.of(text.split("\"\\$LIB\"/\\{|}\\.jar")[1].split(","));
    }

    /** Leaves out all other libraries, so that a jar which the page forgets is missed. */
    private static String classPathOf(List<String> jars) {
        // Before it is packaged, the client does not yet contain the protocol, protobuf and Netty.
        Pattern wanted =
                Pattern.compile(
                        String.join("|", jars)
                                .replace("hadron-client-java", "client-java|proto|netty"));
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(wanted.asPredicate())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Program shell(String command) {
        return new Program(folder, variables, List.of("bash", "-c", command));
    }

    private void kill(String command) throws InterruptedException {
        boolean hard = command.startsWith("kill -9 ");
        if (command.contains("$worker")) {
            if (hard) {
                worker.close();
            } else {
                worker.terminate().awaitExit();
            }
        }
        if (command.contains("$node")) {
            if (hard) {
                node.kill();
            } else {
                assertThat(node.stop(PATIENCE)).as(node::log).isZero();
            }
        }
    }

    private String hadron(String command) throws IOException {
        List<String> words = new ArrayList<>();
        for (String word : command.replaceAll("^hadron |'| +#.*", "").split(" ")) {
            words.add(word.endsWith(".yaml") ? folder.resolve(word).toString() : word);
        }
        words.add("--timeout=" + PATIENCE.toSeconds() + "s");
        CliRun run =
                CliRun.at("hadron://localhost:" + port)
                        .onTerminal()
                        .variable("NO_COLOR", "1")
                        .run(words.toArray(String[]::new));
        Path log = folder.resolve("worker.log");
        assertThat(run.code())
                .as("%s: %s%n%s", command, run, Files.exists(log) ? Files.readString(log) : "")
                .isEqualTo(command.endsWith(FAILS) ? 1 : 0);
        // Other messages report waits, which depend on the speed of the machine.
        int error = run.err().indexOf("hadron: ");
        return run.out() + (run.code() == 0 ? "" : run.err().substring(error));
    }

    @Override
    public void close() {
        if (worker != null) {
            worker.close();
        }
        if (node != null) {
            node.kill();
        }
    }
}
