package io.hadron.client.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.fake.FakeBroker;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packaged client does not conflict with other versions of Netty or protobuf, and needs no JVM
 * flags.
 */
class PackagedJarIT {
    private static final List<String> CODECS_AND_LOGGING =
            List.of("lz4-java", "zstd-jni", "snappy-java", "slf4j-api", "logback");

    /**
     * Returns the folder of the test classes. Maven runs this test in another folder than the other
     * tests, since the jar has its own POM.
     */
    private static Path testClasses() {
        return Path.of(
                URI.create(
                        PackagedJarIT.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()));
    }

    private static Path jar() throws IOException {
        try (Stream<Path> files = Files.list(testClasses().getParent())) {
            return files.filter(f ->
                            f.getFileName()
                                    .toString()
                                    .matches("hadron-client-java-.*(?<!sources|javadoc)[.]jar"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void holdsNettyAndProtobufUnderOtherNamesOnly() throws IOException {
        try (JarFile jar = new JarFile(jar().toFile())) {
            List<String> names = jar.stream().map(entry -> entry.getName()).toList();
            assertThat(names)
                    .noneMatch(name -> name.startsWith("io/netty/"))
                    .noneMatch(name -> name.startsWith("com/google/"))
                    .noneMatch(name -> name.startsWith("io/hadron/proto/wire/"))
                    .contains(
                            "io/hadron/shaded/io/netty/buffer/ByteBuf.class",
                            "io/hadron/proto/ErrorCode.class",
                            "META-INF/NOTICE",
                            "META-INF/licenses/Apache-2.0.txt",
                            "META-INF/licenses/netty.txt",
                            "META-INF/licenses/protobuf.txt",
                            "META-INF/native/libio_hadron_shaded_netty_transport_native_epoll_x86_64.so",
                            "META-INF/native/libio_hadron_shaded_netty_tcnative_linux_x86_64.so",
                            "META-INF/native/libio_hadron_shaded_netty_tcnative_linux_aarch_64.so",
                            "META-INF/native/libio_hadron_shaded_netty_tcnative_osx_x86_64.jnilib",
                            "META-INF/native/libio_hadron_shaded_netty_tcnative_osx_aarch_64.jnilib",
                            "META-INF/native/io_hadron_shaded_netty_tcnative_windows_x86_64.dll");
        }
    }

    /** A node has these classes in two jars, and may load either copy. */
    @Test
    void theClassesSharedWithTheServerNameNoRelocatedClass() throws IOException {
        try (JarFile jar = new JarFile(jar().toFile())) {
            List<JarEntry> shared =
                    jar.stream()
                            .filter(entry -> entry.getName().startsWith("io/hadron/proto/"))
                            .toList();
            assertThat(shared).isNotEmpty();
            for (JarEntry entry : shared) {
                String code =
                        new String(
                                jar.getInputStream(entry).readAllBytes(),
                                StandardCharsets.ISO_8859_1);
                assertThat(code.contains("io/hadron/shaded/")).as(entry.getName()).isFalse();
            }
        }
    }

    @Test
    void worksWithoutJvmFlagsAndWithoutWarnings(@TempDir Path folder) throws Exception {
        try (FakeBroker broker = new FakeBroker().stream("shop/one", 1)) {
            assertThat(run(folder, PlainProgram.class.getName(), broker.url()))
                    .contains("read 600");
        }
    }

    @Test
    @Tag("slow")
    void usesBoringSslWhereNativeAccessIsAllowedAndElseTheJdk(@TempDir Path folder)
            throws Exception {
        try (FakeBroker broker = new FakeBroker();
                TlsRelay relay = new TlsRelay(folder, URI.create(broker.url()).getPort())) {
            String program = TlsProgram.class.getName();
            String authority = relay.certificate().toString();
            assertThat(run(folder, program, relay.url(), authority))
                    .contains("connected with the JDK");
            assertThat(
                            run(
                                    folder,
                                    "--enable-native-access=ALL-UNNAMED",
                                    program,
                                    relay.url(),
                                    authority))
                    .contains("connected with BoringSSL");
        }
    }

    /** Runs Java with the jar, and returns its output. Standard error must stay empty. */
    private static String run(Path folder, String... arguments) throws Exception {
        List<String> classPath =
                new ArrayList<>(List.of(jar().toString(), testClasses().toString()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (CODECS_AND_LOGGING.stream().anyMatch(new File(entry).getName()::startsWith)) {
                classPath.add(entry);
            }
        }
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                String.join(File.pathSeparator, classPath)));
        command.addAll(List.of(arguments));
        Process program =
                new ProcessBuilder(command)
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
        try {
            assertThat(program.waitFor(90, TimeUnit.SECONDS)).isTrue();
        } finally {
            program.destroyForcibly();
        }
        assertThat(Files.readString(err, StandardCharsets.UTF_8)).isEmpty();
        assertThat(program.exitValue()).isZero();
        return Files.readString(out, StandardCharsets.UTF_8);
    }
}
