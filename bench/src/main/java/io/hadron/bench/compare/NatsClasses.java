package io.hadron.bench.compare;

import io.hadron.bench.load.TopicDriver;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the client of NATS, which is not on the class path, and the drivers that use it. */
final class NatsClasses extends URLClassLoader {
    private static final String DRIVERS = "io.hadron.bench.nats.";

    private NatsClasses() {
        super(
                new URL[] {NatsClasses.class.getProtectionDomain().getCodeSource().getLocation()},
                NatsClasses.class.getClassLoader());
    }

    /** Connects to NATS. Downloads the client's jars if they are missing. */
    static TopicDriver topics(String url) throws IOException, ReflectiveOperationException {
        Path peer = Path.of(System.getProperty("hadron.home", "."), "bench/nats-peer");
        NatsClasses classes = new NatsClasses();
        try (DirectoryStream<Path> jars =
                Files.newDirectoryStream(
                        KafkaLauncher.libraries(peer, "the NATS client"), "*.jar")) {
            for (Path jar : jars) {
                classes.addURL(jar.toUri().toURL());
            }
        }
        try {
            return classes.loadClass(DRIVERS + "NatsTopics")
                    .asSubclass(TopicDriver.class)
                    .getConstructor(String.class)
                    .newInstance(url);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("cannot connect to NATS at " + url, e);
        }
    }

    /** Defines the drivers itself: with the parent as their loader, they would miss the client. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(DRIVERS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
