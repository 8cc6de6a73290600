package io.hadron.storage.images;

import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file system that keeps little more than it must. A sync of a file does not store its name. The
 * changes of one directory arrive in order, except for deletions, and regardless of other
 * directories.
 */
final class Disk {
    /** Removes a name, adds a name, or does both at once. */
    private record Naming(String from, String to, @Nullable Inode inode) {
        String folder() {
            return parent(to.isEmpty() ? from : to);
        }

        void apply(Map<String, Inode> names) {
            names.remove(from);
            if (!to.isEmpty()) {
                names.put(to, inode);
            }
        }
    }

    private final NavigableMap<String, Inode> durable = new TreeMap<>();
    private final NavigableMap<String, Inode> cached = new TreeMap<>();
    private final List<Naming> namings = new ArrayList<>();
    private final Map<Long, Inode> byNumber = new HashMap<>();
    private final Inode root = new Inode(true, new byte[0]);

    private static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    void apply(DiskEvent event) {
        Inode inode = byNumber.get(event.inode());
        switch (event.kind()) {
            case CREATE, MKDIR -> {
                inode = new Inode(event.kind() == DiskEvent.Kind.MKDIR, new byte[0]);
                byNumber.put(event.inode(), inode);
                rename(event, inode);
            }
            case LINK, RENAME, UNLINK -> rename(event, inode);
            case WRITE, DIRECT_WRITE -> inode.write(event.at(), event.data());
            case RESIZE -> inode.resize(event.at());
            case WRITE_SYNCED -> inode.syncLastWrite();
            case SYNC -> {
                if (inode.directory) {
                    syncFolder(nameOf(event));
                } else {
                    inode.sync();
                }
            }
        }
    }

    private void rename(DiskEvent event, @Nullable Inode inode) {
        namings.add(new Naming(event.from(), event.to(), inode));
        namings.getLast().apply(cached);
    }

    private void syncFolder(String folder) {
        Predicate<Naming> here = naming -> naming.folder().equals(folder);
        namings.stream().filter(here).forEach(naming -> naming.apply(durable));
        namings.removeIf(here);
    }

    /** The present name of an event's file; empty = none. */
    String nameOf(DiskEvent event) {
        Inode inode = byNumber.get(event.inode());
        return cached.entrySet().stream()
                .filter(entry -> entry.getValue() == inode)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    Inode inode(String name) {
        return cached.get(name);
    }

    /**
     * Returns a disk that a power cut could leave now.
     *
     * @param scrambled the files whose interrupted writes may leave noise
     */
    Disk afterCut(Random random, Predicate<String> scrambled) {
        NavigableMap<String, Inode> names = new TreeMap<>(durable);
        Set<String> stopped = new HashSet<>();
        double stops = new double[] {0, 0.3, 1}[random.nextInt(3)];
        for (Naming naming : namings) {
            if (random.nextDouble() < stops) {
                stopped.add(naming.folder());
            }
            if (!stopped.contains(naming.folder())
                    && (!naming.to().isEmpty() || random.nextInt(4) > 0)) {
                naming.apply(names);
            }
        }
        Disk image = new Disk();
        IdentityHashMap<Inode, Inode> cut = new IdentityHashMap<>();
        names.forEach((name, inode) -> {
            if (parent(name).isEmpty() || image.cached.containsKey(parent(name))) {
                image.put(
                        name,
                        cut.computeIfAbsent(
                                inode,
                                _ ->
                                        new Inode(
                                                inode.directory,
                                                inode.afterCut(random, scrambled.test(name)))));
            }
        });
        return image;
    }

    /**
     * Returns the disk as the next process finds it after a kill, with the same unsynced changes.
     */
    Disk copy() {
        Disk copy = new Disk();
        IdentityHashMap<Inode, Inode> copies = new IdentityHashMap<>();
        UnaryOperator<Inode> twin =
                inode -> inode == null ? null : copies.computeIfAbsent(inode, Inode::copy);
        durable.forEach((name, inode) -> copy.durable.put(name, twin.apply(inode)));
        cached.forEach((name, inode) -> copy.cached.put(name, twin.apply(inode)));
        namings.forEach(n -> copy.namings.add(new Naming(n.from(), n.to(), twin.apply(n.inode()))));
        return copy;
    }

    private void put(String name, Inode inode) {
        durable.put(name, inode);
        cached.put(name, inode);
    }

    void put(String name, byte[] bytes) {
        put(name, new Inode(false, bytes));
    }

    void remove(String name) {
        durable.remove(name);
        cached.remove(name);
    }

    /** The files that hold data, with the bytes that a process reads. */
    NavigableMap<String, ByteBuffer> files() {
        NavigableMap<String, ByteBuffer> files = new TreeMap<>();
        cached.forEach((name, inode) -> {
            if (!inode.directory && holdsData(name)) {
                files.put(name, ByteBuffer.wrap(inode.cached()));
            }
        });
        return files;
    }

    /** False for locks, RocksDB's text log, and the scratch files of a start. */
    private static boolean holdsData(String name) {
        return !name.equals("lock")
                && !name.startsWith("db/LO")
                && !name.startsWith(".")
                && !name.endsWith(".probe");
    }

    /** Replaces a real directory by this disk. Later events must come from that directory. */
    void writeTo(Path folder) throws IOException {
        FileTrees.delete(folder);
        byNumber.clear();
        byNumber.put(number(Files.createDirectories(folder)), root);
        IdentityHashMap<Inode, Path> written = new IdentityHashMap<>();
        for (var entry : cached.entrySet()) {
            Path path = folder.resolve(entry.getKey());
            Inode inode = entry.getValue();
            Path first = written.putIfAbsent(inode, path);
            if (inode.directory) {
                Files.createDirectory(path);
            } else if (first != null) {
                Files.createLink(path, first);
            } else {
                try (var file = new RandomAccessFile(path.toFile(), "rw")) {
                    file.write(inode.cached());
                }
            }
            byNumber.put(number(path), inode);
        }
    }

    private static long number(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    /** Names the files that a real directory has more, less, or with other bytes. */
    Set<String> differences(Path folder) throws IOException {
        Map<String, ByteBuffer> expected = files();
        Set<String> different = new TreeSet<>();
        try (Stream<Path> found = Files.walk(folder)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString();
                if (holdsData(name)
                        && !ByteBuffer.wrap(Files.readAllBytes(file))
                                .equals(expected.remove(name))) {
                    different.add(name);
                }
            }
        }
        different.addAll(expected.keySet());
        return different;
    }
}
