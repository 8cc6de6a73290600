package io.hadron.bench.compare;

import io.hadron.launch.Jvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a kind of broker, and builds the commands of its load processes. */
public interface Launcher {
    /** The main class of a load process. */
    String LOAD_MAIN = "io.hadron.bench.BenchMain";

    /** Heap settings of a measured broker. */
    List<String> HEAP = List.of("-Xms1g", "-Xmx1g");

    Side side();

    String version();

    /**
     * Starts a broker on free loopback ports and waits until it is ready.
     *
     * @param dir an empty directory
     * @param fsync whether the broker must sync records to disk before it acknowledges them
     */
    Broker start(Path dir, boolean fsync);

    /** Returns the command of a load process, without the arguments of {@code bench}. */
    List<String> loadCommand();

    /** Returns the arguments that a load process needs for this broker. */
    List<String> loadArguments(Broker broker, boolean fsync);

    /** Returns a command that runs this process's JVM. */
    static List<String> java(String classPath, String... flags) {
        List<String> command = new ArrayList<>();
        command.add(Jvm.program("java"));
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", classPath));
        return command;
    }
}
