package io.hadron.cli.schema;

import io.hadron.cli.session.Env;
import io.hadron.cli.session.Patience;
import io.hadron.client.admin.SourceFile;
import io.hadron.core.model.FileText;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.TextStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the documents of the option {@code -f}: files, directories or standard input. */
final class SourceFiles {
    /** The server's limits for one change set. */
    private static final int MAX_BYTES = 4 << 20;

    private static final int MAX_FILES = 1_000;

    private final Env env;
    private final List<SourceFile> found = new ArrayList<>();
    private long bytes;

    private SourceFiles(Env env) {
        this.env = env;
    }

    static List<SourceFile> read(Env env, List<String> arguments) throws IOException {
        SourceFiles files = new SourceFiles(env);
        for (String argument : arguments) {
            files.add(argument);
        }
        return List.copyOf(files.found);
    }

    private void add(String argument) throws IOException {
        if (argument.equals("-") || argument.equals("/dev/stdin")) {
            try (Patience patience =
                    new Patience(env, "Reading documents from standard input until it ends")) {
                addStream("stdin", env.in());
            }
            return;
        }
        Path path = env.path(argument);
        if (Files.isDirectory(path)) {
            addDirectory(path);
        } else if (Files.exists(path)) {
            addFile(path);
        } else {
            throw OperationFailure.failed(
                    "there is no file " + argument, "check the path; - reads standard input");
        }
    }

    private void addDirectory(Path directory) throws IOException {
        Path real = directory.toRealPath();
        List<Path> inside;
        try (Stream<Path> walk = Files.walk(real)) {
            inside =
                    walk.map(real::relativize)
                            .map(directory::resolve)
                            .filter(SourceFiles::isYaml)
                            .limit(MAX_FILES + 1L)
                            .sorted()
                            .toList();
        }
        if (inside.isEmpty()) {
            throw OperationFailure.failed(
                    "the directory " + directory + " holds no .yaml or .yml file",
                    "name the directory that holds the documents");
        }
        // Kubernetes keeps the files of a volume in a hidden folder, and links to each of them.
        Set<Path> seen = new HashSet<>();
        for (Path file : inside) {
            if (seen.add(file.toRealPath())) {
                addFile(file);
            }
        }
    }

    private static boolean isYaml(Path path) {
        String name = path.toString();
        return (name.endsWith(".yaml") || name.endsWith(".yml")) && Files.isRegularFile(path);
    }

    private void addFile(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                addStream(file.toString(), in);
            }
            return;
        }
        // Opening a named pipe blocks until another process writes to it, and reading until that
        // process closes it.
        try (Patience patience =
                        new Patience(env, "Reading documents from " + file + " until it ends");
                InputStream in = Files.newInputStream(file)) {
            addStream(file.toString(), in);
        }
    }

    private void addStream(String name, InputStream in) throws IOException {
        byte[] bytesOfFile;
        try {
            bytesOfFile = new TextStream(in).readNBytes((int) (MAX_BYTES - bytes + 1));
        } catch (IOException e) {
            throw OperationFailure.failed(
                    name + " cannot be read: " + e.getMessage(), "check that the file is complete");
        }
        bytes += bytesOfFile.length;
        if (bytes > MAX_BYTES || found.size() >= MAX_FILES) {
            throw OperationFailure.failed(
                    "more than 4 MiB or 1,000 files of documents, at " + name,
                    "apply them in parts");
        }
        found.add(new SourceFile(name, text(name, bytesOfFile)));
    }

    private static String text(String name, byte[] bytes) {
        try {
            return FileText.decode(bytes);
        } catch (IllegalArgumentException e) {
            throw OperationFailure.failed(name + ": " + e.getMessage(), "save it as UTF-8");
        }
    }
}
