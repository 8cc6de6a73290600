package io.hadron.server.survive;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import java.io.File;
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
        try {
            Path folder =
                    Files.createDirectories(
                                    Path.of(
                                            "target",
                                            "class-archive",
                                            Long.toString(ProcessHandle.current().pid())))
                            .toAbsolutePath();
            folder.resolve("libraries.jsa").toFile().deleteOnExit();
            Path classes = folder.resolve("classes.txt");
            String archive = "-XX:SharedArchiveFile=" + folder.resolve("libraries.jsa");
            listClasses(all, classes);
            // A JVM without a usable archive only starts more slowly, so the result is not checked.
            new ProcessBuilder(
                            NodeProcess.JAVA,
                            "-Xshare:dump",
                            "-XX:+UseSerialGC",
                            "-XX:SharedClassListFile=" + classes,
                            archive,
                            "-cp",
                            jars)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("dump.log").toFile())
                    .start()
                    .waitFor();
            return List.of(archive, "-Xlog:cds=off", "-Xlog:aot=off", "-cp", all);
        } catch (Exception e) {
            throw new IllegalStateException("cannot make the class archive", e);
        }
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
