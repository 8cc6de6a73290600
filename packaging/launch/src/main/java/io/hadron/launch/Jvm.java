package io.hadron.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The parts of a command that starts another JVM of this installation of Java. */
public final class Jvm {
    /**
     * The system property that names an argument file with the class path for {@link #ownClasses}.
     * Tests use it to add a class archive.
     */
    public static final String CLASSES_PROPERTY = "hadron.classes.args";

    private Jvm() {}

    /** Returns the path of a program such as {@code java} or {@code jcmd}. */
    public static String program(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /**
     * Returns the flags of every Hadron process, from {@code packaging/jvm/common.args}, and then
     * these.
     */
    public static List<String> flags(String... more) {
        return Stream.concat(flagsOf("common.args").stream(), Stream.of(more)).toList();
    }

    /** Returns the flags of a file in {@code packaging/jvm}. */
    public static List<String> flagsOf(String file) {
        try (InputStream in = Objects.requireNonNull(Jvm.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the flags of a short-lived process that shares few processors with many others. */
    public static List<String> frugalFlags(String... more) {
        List<String> frugal = flags("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        return Stream.concat(frugal.stream(), Stream.of(more)).toList();
    }

    /** Returns the flags that give a JVM the classes of this process. */
    public static List<String> ownClasses() {
        String file = System.getProperty(CLASSES_PROPERTY);
        return file == null ? classes(System.getProperty("java.class.path")) : List.of("@" + file);
    }

    /** Returns the flags that give a JVM this class path. */
    public static List<String> classes(String classPath) {
        return List.of("-cp", classPath);
    }

    /**
     * Returns the command that runs a main class.
     *
     * @param classes from {@link #ownClasses} or {@link #classes}
     */
    public static List<String> command(
            List<String> flags, List<String> classes, String main, String... arguments) {
        return Stream.of(
                        List.of(program("java")), flags, classes, List.of(main), List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the command that runs a main class of this process. */
    public static List<String> command(List<String> flags, Class<?> main, String... arguments) {
        return command(flags, ownClasses(), main.getName(), arguments);
    }
}
