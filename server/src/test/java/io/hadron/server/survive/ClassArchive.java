package io.hadron.server.survive;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class data archive of the libraries. It halves the processor time of a node's start, and the
 * tests start hundreds of nodes.
 */
final class ClassArchive {
    /** The flags of a JVM that uses the archive, with the class path. */
    static final List<String> FLAGS = make();

    private ClassArchive() {}

    private static List<String> make() {
        // An archive holds only classes from jars, and these must be first on the class path.
        Map<Boolean, String> entries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .collect(
                                Collectors.partitioningBy(
                                        entry -> entry.endsWith(".jar"),
                                        Collectors.joining(File.pathSeparator)));
        String jars = entries.get(true);
        String all = jars + File.pathSeparator + entries.get(false);
        // The quick lane starts too few nodes to repay the archive.
        if (!Boolean.parseBoolean(System.getProperty("hadron.class.archive", "true"))) {
            return List.of("-cp", all);
        }
        try {
            Path folder = Files.createDirectories(Path.of("target", "class-archive"));
            Path archive = folder.resolve("libraries.jsa").toAbsolutePath();
            // All test processes share the archive, and the first one makes it.
            try (FileChannel turn = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
                    FileLock _ = turn.lock()) {
                if (!fits(archive, jars)) {
                    Path classes = folder.resolve("classes.txt").toAbsolutePath();
                    listClasses(all, classes);
                    // A JVM without a usable archive only starts more slowly.
                    java(archive, jars, "-Xshare:dump", "-XX:SharedClassListFile=" + classes);
                }
            }
            return List.of(
                    "-XX:SharedArchiveFile=" + archive,
                    "-Xlog:cds=off",
                    "-Xlog:aot=off",
                    "-cp",
                    all);
        } catch (Exception e) {
            throw new IllegalStateException("cannot make the class archive", e);
        }
    }

    private static boolean fits(Path archive, String jars) throws Exception {
        return Files.exists(archive) && java(archive, jars, "-Xshare:on", "-version") == 0;
    }

    private static int java(Path archive, String jars, String mode, String option)
            throws Exception {
        return new ProcessBuilder(
                        NodeProcess.JAVA,
                        "-XX:+UseSerialGC",
                        "-XX:SharedArchiveFile=" + archive,
                        "-cp",
                        jars,
                        mode,
                        option)
                .redirectErrorStream(true)
                .redirectOutput(archive.resolveSibling("java.log").toFile())
                .start()
                .waitFor();
    }

    private static void listClasses(String classPath, Path list) throws Exception {
        Path data = Files.createTempDirectory(list.getParent(), "node");
        try (NodeProcess node =
                        new NodeProcess(
                                        data,
                                        List.of(
                                                "-XX:DumpLoadedClassList=" + list,
                                                "-cp",
                                                classPath))
                                .start();
                HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(client, "{kind: Stream, metadata: {name: s}}");
            Streams.publish(client, "s", 1, i -> Event.record("k", "v"));
            node.stop();
        } finally {
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }
}
