package io.hadron.bench.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;

/** Takes chosen files out of the page cache, and leaves all others in it. */
@SuppressWarnings("restricted")
public final class PageCache {
    private static final int READ_ONLY = 0;
    private static final int DONT_NEED = 4;
    private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
    private static final MethodHandle ADVISE =
            function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT);

    private PageCache() {}

    /** Evicts the clean pages of some files below a directory. Files may vanish meanwhile. */
    public static void evict(Path dir, Predicate<File> chosen) {
        for (File file : Objects.requireNonNullElse(dir.toFile().listFiles(), new File[0])) {
            if (Files.isSymbolicLink(file.toPath())) {
                continue;
            }
            if (file.isDirectory()) {
                evict(file.toPath(), chosen);
            } else if (file.isFile() && chosen.test(file) && !advise(file) && file.exists()) {
                throw new IllegalStateException("cannot evict " + file + " from the page cache");
            }
        }
    }

    private static boolean advise(File file) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invokeExact(arena.allocateFrom(file.getPath()), READ_ONLY);
            if (descriptor < 0) {
                return false;
            }
            int error = (int) ADVISE.invokeExact(descriptor, 0L, 0L, DONT_NEED);
            return (int) CLOSE.invokeExact(descriptor) == 0 && error == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot make a system call", e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, parameters));
    }
}
