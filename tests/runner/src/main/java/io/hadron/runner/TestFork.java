package io.hadron.runner;

import io.hadron.runner.ForkMessage.ClassEnded;
import io.hadron.runner.ForkMessage.RunClass;
import io.hadron.runner.ForkMessage.TestEnded;
import io.hadron.runner.ForkMessage.TestStarted;
import io.hadron.runner.TestResult.Outcome;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The runner's end of a test process. A process that dies or hangs fails its current class. */
final class TestFork implements AutoCloseable {
    private static final int EXIT_SECONDS = 30;
    private static final int ERROR_LINES = 3;

    private final TestSuite suite;
    private final RunOptions options;
    private final Path log;
    private final ServerSocket listener;
    private final Process process;
    private @Nullable Connection connection;
    private long logged;

    private record Connection(Socket socket, ObjectOutputStream out, ObjectInputStream in) {}

    TestFork(TestSuite suite, RunOptions options) throws IOException {
        this.suite = suite;
        this.options = options;
        log = Files.createTempFile(suite.folder(), "fork-", ".log");
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ProcessBuilder builder =
                new ProcessBuilder(command())
                        .directory(suite.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(log.toFile()));
        // A test without keys must never ask the metadata service of the machine that runs it.
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        process = builder.start();
        process.getOutputStream().close();
    }

    private List<String> command() throws IOException {
        List<String> command = new ArrayList<>(List.of(program("java"), "@" + suite.flags()));
        if (options.quick()) {
            command.add("@" + suite.folder().resolve("quick.args"));
        }
        Path archive = suite.folder().resolve("archive.args");
        if (Files.exists(archive)) {
            command.add("@" + archive);
        }
        options.properties().forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.add("-cp");
        command.add(
                Files.readString(suite.folder().resolve("class-path"))
                        + File.pathSeparator
                        + System.getProperty("java.class.path"));
        command.add(ForkMain.class.getName());
        command.add(String.valueOf(listener.getLocalPort()));
        return command;
    }

    private String program(String name) {
        return options.javaHome(suite).resolve("bin").resolve(name).toString();
    }

    TestSuite suite() {
        return suite;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    ClassReport run(String type, boolean alone) throws IOException, InterruptedException {
        List<TestResult> results = new ArrayList<>();
        String current = "(class)";
        boolean hasAloneTests = false;
        long begun = System.nanoTime();
        Duration used = processorTime();
        try {
            if (connection == null) {
                connection = accept();
            }
            connection.out().writeObject(new RunClass(type, options.tags(), alone));
            connection.out().flush();
            while (true) {
                Object message = connection.in().readObject();
                if (message instanceof TestStarted started) {
                    current = started.name();
                } else if (message instanceof TestEnded ended) {
                    results.add(ended.result());
                    current = "(class)";
                } else {
                    hasAloneTests = ((ClassEnded) message).hasAloneTests();
                    break;
                }
            }
        } catch (SocketTimeoutException e) {
            String message = "no test began or ended for " + options.limit().toSeconds() + " s";
            results.add(new TestResult(current, Outcome.FAILED, 0, "Hang", message, threadDump()));
            kill();
        } catch (IOException | ClassNotFoundException e) {
            awaitExit();
            String message = "the test process ended with exit code " + process.exitValue();
            results.add(
                    new TestResult(current, Outcome.FAILED, 0, "Crash", message + lastError(), ""));
        }
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        used = isAlive() ? processorTime().minus(used) : Duration.ZERO;
        return new ClassReport(type, results, took, used, newOutput(), hasAloneTests);
    }

    private Connection accept() throws IOException {
        int limit = Math.toIntExact(options.limit().toMillis());
        listener.setSoTimeout(limit);
        // A JVM that cannot start never connects.
        var unused = process.onExit().thenRun(this::stopListening);
        Socket socket = listener.accept();
        stopListening();
        socket.setSoTimeout(limit);
        socket.setTcpNoDelay(true);
        return new Connection(
                socket,
                new ObjectOutputStream(socket.getOutputStream()),
                new ObjectInputStream(socket.getInputStream()));
    }

    private void stopListening() {
        try {
            listener.close();
        } catch (IOException e) {
            System.err.println("Cannot close the port of a test process: " + e);
        }
    }

    /** On Linux, this includes the nodes and other children that have ended. */
    private Duration processorTime() {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            List<String> fields = List.of(stat.substring(stat.lastIndexOf(") ") + 2).split(" "));
            long ticks = fields.subList(11, 15).stream().mapToLong(Long::parseLong).sum();
            return Duration.ofMillis(10 * ticks);
        } catch (IOException e) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }

    private String threadDump() throws IOException, InterruptedException {
        Path dump = log.resolveSibling(log.getFileName() + ".threads");
        Process jcmd =
                new ProcessBuilder(program("jcmd"), String.valueOf(process.pid()), "Thread.print")
                        .redirectErrorStream(true)
                        .redirectOutput(dump.toFile())
                        .start();
        if (!jcmd.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
            jcmd.destroyForcibly();
        }
        return new String(Files.readAllBytes(dump), StandardCharsets.UTF_8);
    }

    /** A node that halts logs its reason. The summary repeats it, since a CI may keep no logs. */
    private String lastError() throws IOException {
        String output = new String(unreported(), StandardCharsets.UTF_8);
        int start = output.lastIndexOf(" ERROR ");
        return start < 0
                ? ""
                : output.substring(start + 1)
                        .lines()
                        .limit(ERROR_LINES)
                        .collect(Collectors.joining(" | ", " after ", ""));
    }

    private String newOutput() throws IOException {
        byte[] output = unreported();
        logged += output.length;
        return new String(output, StandardCharsets.UTF_8);
    }

    private byte[] unreported() throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(logged);
            return in.readAllBytes();
        }
    }

    private void awaitExit() throws InterruptedException {
        if (!process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
            kill();
        }
    }

    private void kill() throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Lets the process exit in order, since shutdown hooks stop the servers of its tests. */
    @Override
    public void close() throws IOException, InterruptedException {
        stopListening();
        if (connection != null) {
            connection.socket().close();
        }
        awaitExit();
        Files.delete(log);
    }
}
