package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.kafka.KafkaJars;
import io.hadron.launch.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** The class path of a Java client. Maven fetches its jars at the first use. */
record JavaProgram(String classPath) {
    private static final Path SOURCES = Client.PROGRAMS.resolve("java");

    /** Resolves a profile of {@code class-paths.xml}, and compiles the folder of the same name. */
    static JavaProgram of(String profile, String version) throws IOException, InterruptedException {
        Path made =
                Files.createDirectories(Path.of("target", "programs", profile + "-" + version))
                        .toAbsolutePath();
        boolean inBuild = profile.equals("client") && version.equals(AppInfoParser.getVersion());
        String jars =
                inBuild
                        ? System.getProperty("java.class.path")
                        : KafkaJars.classPath(profile, version);
        Path sources = SOURCES.resolve(profile);
        if (Files.isDirectory(sources)) {
            List<String> options =
                    new ArrayList<>(List.of("-proc:none", "-cp", jars, "-d", made.toString()));
            try (Stream<Path> files = Files.list(sources)) {
                files.map(Path::toString)
                        .filter(file -> file.endsWith(".java"))
                        .forEach(options::add);
            }
            assertThat(
                            ToolProvider.getSystemJavaCompiler()
                                    .run(null, null, null, options.toArray(String[]::new)))
                    .as("exit code of javac")
                    .isZero();
        }
        return new JavaProgram(
                String.join(File.pathSeparator, made.toString(), sources.toString(), jars));
    }

    List<String> command(String main, String... arguments) {
        List<String> flags =
                List.of(
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "--enable-native-access=ALL-UNNAMED",
                        // Flink and Spark reach into the JDK.
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/java.nio=ALL-UNNAMED",
                        "--add-opens=java.base/java.util=ALL-UNNAMED",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                        // A killed program leaves its temporary files behind.
                        "-Djava.io.tmpdir=" + Path.of("target", "programs").toAbsolutePath(),
                        "-Dorg.slf4j.simpleLogger.showDateTime=true",
                        "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                        "-Dlogback.configurationFile="
                                + Path.of("../../.mvn/logback-test.xml").toAbsolutePath());
        return Jvm.command(flags, Jvm.classes(classPath), main, arguments);
    }
}
