package io.hadron.server.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first start of a node in a data directory. A file marks the directory until the node is
 * registered. If the first start dies, the next start finds the mark and begins again in an empty
 * directory, instead of refusing an incomplete one.
 */
final class FirstStart {
    static final String MARK = "first-start";
    private static final int STORE_ID_LENGTH = 36;
    private static final String IDENTITY = "node.properties";
    private static final List<String> MADE =
            List.of("node.properties.new", IDENTITY, "store", "metadata", "controller");

    private final Path data;
    private final FileChannel held;

    private final UUID storeId;

    private FirstStart(Path data, FileChannel held, UUID storeId) {
        this.data = data;
        this.held = held;
        this.storeId = storeId;
    }

    /**
     * The id of the new store. A repeated first start keeps it, so that the cluster assigns the
     * same node number again.
     */
    UUID storeId() {
        return storeId;
    }

    static boolean isUnderWay(Path data) {
        return Files.exists(data.resolve(MARK));
    }

    /** Marks the directory, and removes the files of an earlier first start that died. */
    static FirstStart begin(Path data) throws IOException, NodeStartException {
        Path mark = data.resolve(MARK);
        boolean again = Files.exists(mark);
        FileChannel held = open(mark, again);
        if (held == null) {
            throw inUse(data);
        }
        // Another process may have finished its first start meanwhile: then the mark is gone, or
        // the node exists.
        if (!isLocked(held) || !Files.exists(mark)) {
            held.close();
            throw inUse(data);
        }
        if (!again && Files.exists(data.resolve(IDENTITY))) {
            Files.delete(mark);
            held.close();
            throw inUse(data);
        }
        syncDirectory(data);
        if (again) {
            if (!isUnfinished(data, held)) {
                held.close();
                throw new NodeStartException(
                        mark
                                + " marks an unfinished first start, but "
                                + data
                                + " holds other data",
                        "Nothing was deleted. If this is the node's data, remove the file "
                                + MARK
                                + ". Else name another directory with node.data or --data.");
            }
            for (String made : MADE) {
                delete(data.resolve(made));
            }
            syncDirectory(data);
        }
        return new FirstStart(data, held, storeId(held));
    }

    /**
     * A first start writes its id before all other files, and its session after it has removed the
     * mark. Any other mark comes from a backup or from another program.
     */
    private static boolean isUnfinished(Path data, FileChannel mark) throws IOException {
        if (Files.exists(data.resolve("session"))) {
            return false;
        }
        return savedId(mark) != null || MADE.stream().map(data::resolve).noneMatch(Files::exists);
    }

    private static @Nullable UUID savedId(FileChannel mark) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(STORE_ID_LENGTH);
        mark.read(text, 0);
        try {
            return UUID.fromString(new String(text.array(), StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static UUID storeId(FileChannel mark) throws IOException {
        UUID saved = savedId(mark);
        if (saved != null) {
            return saved;
        }
        UUID fresh = UUID.randomUUID();
        mark.write(ByteBuffer.wrap(fresh.toString().getBytes(StandardCharsets.US_ASCII)), 0);
        mark.force(true);
        return fresh;
    }

    private static NodeStartException inUse(Path data) {
        return new NodeStartException(
                data + " is in use by another process, which is starting",
                "Stop that process first, or use another data directory.");
    }

    private static @Nullable FileChannel open(Path mark, boolean again) throws IOException {
        try {
            return FileChannel.open(
                    mark,
                    again ? StandardOpenOption.WRITE : StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            return null;
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false; // locked by another node in this process
        }
    }

    /** Removes the mark: from now on a start keeps the directory's data. */
    void end() throws IOException {
        Files.delete(data.resolve(MARK));
        syncDirectory(data);
        held.close();
    }

    private static void delete(Path tree) throws IOException {
        if (!Files.exists(tree)) {
            return;
        }
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
