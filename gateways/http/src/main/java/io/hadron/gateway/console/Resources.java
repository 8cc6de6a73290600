package io.hadron.gateway.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Reads the class path, from jars or from folders. */
final class Resources {
    private Resources() {}

    static byte[] bytes(String name) throws IOException {
        try (InputStream in = locate(name).openStream()) {
            return in.readAllBytes();
        }
    }

    static String text(String name) throws IOException {
        return new String(bytes(name), UTF_8);
    }

    static String webJar(String artifact, String file) throws IOException {
        return library("org.webjars.npm", "webjars", artifact, file);
    }

    static String mvnpm(String artifact, String file) throws IOException {
        return library("org.mvnpm", "_static", artifact, file);
    }

    /** The version is part of the path. It comes from the jar, so that only the pom names it. */
    private static String library(String group, String folder, String artifact, String file)
            throws IOException {
        Properties pom = new Properties();
        pom.load(
                new StringReader(
                        text(
                                String.join(
                                        "/",
                                        "META-INF/maven",
                                        group,
                                        artifact,
                                        "pom.properties"))));
        return text(
                String.join(
                        "/",
                        "META-INF/resources",
                        folder,
                        artifact,
                        pom.getProperty("version"),
                        file));
    }

    /**
     * Returns the sorted names below a folder, relative to it.
     *
     * @param knownFile a file in the folder; a jar need not have entries for its folders
     */
    static List<String> list(String folder, String knownFile) throws IOException {
        URL url = locate(folder + knownFile);
        if (url.openConnection() instanceof JarURLConnection connection) {
            // Closing a cached jar would close it for its other readers.
            connection.setUseCaches(false);
            try (JarFile jar = connection.getJarFile()) {
                return jar.stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.startsWith(folder))
                        .map(name -> name.substring(folder.length()))
                        .sorted()
                        .toList();
            }
        }
        Path root = Path.of(URI.create(url.toString()).resolve("."));
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file ->
                            root.relativize(file).toString().replace(File.separatorChar, '/'))
                    .sorted()
                    .toList();
        }
    }

    private static URL locate(String name) {
        URL url = Resources.class.getResource("/" + name);
        if (url == null) {
            throw new IllegalStateException("the installation lacks " + name);
        }
        return url;
    }
}
