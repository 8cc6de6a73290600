package io.hadron.operations.plugin;

import io.hadron.core.model.Names;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** Finds the types of a jar, and the mistakes that would stop a worker from loading it. */
final class JarCheck {
    private static final String SERVICES = "META-INF/services/io.hadron.plugin.Factory";
    private static final long MAX_UNPACKED = 1L << 30;
    private static final int MAX_SERVICES_BYTES = 1 << 20;
    private static final int MAX_FACTORIES = 32;

    /** The major version of a class file is the Java version plus this. */
    private static final int MAJOR_OFFSET = 44;

    private final JarFile jar;
    private final byte[] buffer = new byte[16 << 10];
    private long unpacked;

    private JarCheck(JarFile jar) {
        this.jar = jar;
    }

    /** Returns the types in the form of {@link Use#type}, or throws {@link OperationFailure}. */
    static List<String> types(Path file, Consumer<String> say) {
        try (JarFile jar = new JarFile(file.toFile(), true)) {
            JarCheck check = new JarCheck(jar);
            for (var entries = jar.entries(); entries.hasMoreElements(); ) {
                check.verify(entries.nextElement());
            }
            return check.factoryTypes(say);
        } catch (SecurityException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "the jar's signature does not fit its contents: " + e.getMessage(),
                    "Leave META-INF/*.SF, *.RSA and *.DSA of libraries out of the jar.",
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "the jar is damaged or incomplete: " + e.getMessage(),
                    "Build it again.",
                    e);
        }
    }

    private void verify(JarEntry entry) throws IOException {
        String name = entry.getName();
        try (CheckedInputStream in =
                new CheckedInputStream(jar.getInputStream(entry), new CRC32())) {
            if (name.endsWith(".class")
                    && !name.startsWith("META-INF/")
                    && !name.equals("module-info.class")) {
                checkHeader(name, ByteBuffer.wrap(in.readNBytes(8)));
            }
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                unpacked += read;
                if (unpacked > MAX_UNPACKED) {
                    throw OperationFailure.failed(
                            "the jar unpacks to more than 1 GiB",
                            "Keep large data outside the jar.");
                }
            }
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new IOException(name + " has a wrong checksum");
            }
        }
    }

    private static void checkHeader(String name, ByteBuffer header) throws IOException {
        if (header.remaining() < 8 || header.getInt() != ClassFile.MAGIC_NUMBER) {
            throw new IOException(name + " is not a class file");
        }
        boolean preview = header.getChar() == ClassFile.PREVIEW_MINOR_VERSION;
        int java = header.getChar() - MAJOR_OFFSET;
        int newest = Runtime.version().feature();
        if (preview || java > newest) {
            throw OperationFailure.failed(
                    name + " needs " + (preview ? "preview features of " : "") + "Java " + java,
                    "Compile it with --release " + newest + " or lower, without --enable-preview.");
        }
    }

    private List<String> factoryTypes(Consumer<String> say) throws IOException {
        Set<String> types = new TreeSet<>();
        for (String className : factoryNames()) {
            FactoryClass factory = new FactoryClass(jar, className);
            Use use = factory.use();
            if (factory.constant("apiVersion") instanceof Integer needed) {
                PluginApi.checkVersion(className, needed);
            }
            if (!(factory.constant("name") instanceof String name)) {
                say.accept(
                        "warning: "
                                + className
                                + ".name() returns no constant, so documents reach this "
                                + use.word()
                                + " only by the name of the pushed plugin");
            } else if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}")) {
                throw OperationFailure.failed(
                        className + " has the name " + Names.quoted(name),
                        "Use letters, digits and hyphens.");
            } else if (use.isBuiltIn(name) || !types.add(use.type(name))) {
                throw OperationFailure.failed(
                        "the "
                                + use.word()
                                + " "
                                + name
                                + (use.isBuiltIn(name) ? " is built in" : " is in the jar twice"),
                        "Let " + className + ".name() return another name.");
            }
        }
        return List.copyOf(types);
    }

    private List<String> factoryNames() throws IOException {
        JarEntry entry = jar.getJarEntry(SERVICES);
        String text = entry == null ? "" : new String(read(entry), StandardCharsets.UTF_8);
        if (text.startsWith("\uFEFF") || text.startsWith("\uFFFD")) {
            throw OperationFailure.failed(
                    SERVICES + " begins with a byte-order mark, which Java cannot read",
                    "Save it as UTF-8 without the mark.");
        }
        List<String> names =
                text.lines()
                        .map(line -> line.split("#", 2)[0].trim())
                        .filter(line -> !line.isEmpty())
                        .distinct()
                        .limit(MAX_FACTORIES + 1)
                        .toList();
        if (names.isEmpty() || names.size() > MAX_FACTORIES) {
            throw OperationFailure.failed(
                    "the jar names " + (names.isEmpty() ? "no factory" : "too many factories"),
                    "List 1 to " + MAX_FACTORIES + " classes in " + SERVICES + ".");
        }
        return names;
    }

    private byte[] read(JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return in.readNBytes(MAX_SERVICES_BYTES);
        }
    }
}
