package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A store in a directory. The lock is the operating system's, so it ends with its process. */
public final class DirectoryStore implements ObjectStore {
    /** Deeper folders are no part of a backup, and are listed as if they were files. */
    private static final int MAX_DEPTH = 3;

    /** Closing any descriptor of a file ends the process's lock, so no second one is opened. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private record Lock(Path file, FileChannel channel) {}

    private final Path root;
    private @Nullable Lock lock;
    private @Nullable Object lockIdentity;

    public DirectoryStore(Path root) {
        this.root = root.toAbsolutePath();
    }

    @Override
    public String location() {
        return root.normalize().toString();
    }

    @Override
    public List<Entry> list() throws IOException {
        List<Entry> entries = new ArrayList<>();
        collect(root, "", 0, entries);
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }

    private void collect(Path folder, String prefix, int depth, List<Entry> entries)
            throws IOException {
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = prefix + file.getFileName();
                BasicFileAttributes found = isHidden(name) ? null : attributes(file);
                if (found != null && found.isDirectory() && depth < MAX_DEPTH) {
                    folders.add(file);
                } else if (found != null) {
                    entries.add(new Entry(name, found.size()));
                }
                StoredNameRules.checkCount(entries.size() + folders.size(), location());
            }
        } catch (NoSuchFileException _) {
            return;
        } catch (FileSystemException e) {
            throw FileErrorMessages.cannot("list", folder, e);
        }
        for (Path inner : folders) {
            collect(inner, prefix + inner.getFileName() + "/", depth + 1, entries);
        }
    }

    /** The folders of file systems are often unreadable, or repeat all files. */
    private static boolean isHidden(String name) {
        return name.startsWith(AtomicFileWrite.PREFIX)
                || name.startsWith(".Trash")
                || Set.of(StoredNameRules.LOCK, "lost+found", ".snapshot", ".zfs").contains(name);
    }

    static @Nullable BasicFileAttributes attributes(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException _) {
            return null;
        }
    }

    @Override
    public InputStream read(String name, long position, long length) throws IOException {
        Path file = root.resolve(StoredNameRules.checked(name));
        FileChannel channel = open(file);
        RangeStream.Source source =
                (into, at) -> {
                    try {
                        return channel.read(into, at);
                    } catch (IOException e) {
                        throw FileErrorMessages.cannot("read", file, e);
                    }
                };
        return new RangeStream(source, position, length) {
            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    private static FileChannel open(Path file) throws IOException {
        try {
            // Opening a pipe would wait for ever.
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                throw new IOException("not a regular file");
            }
            return FileChannel.open(file);
        } catch (NoSuchFileException _) {
            throw new Missing(file.toString());
        } catch (IOException e) {
            throw FileErrorMessages.cannot("read", file, e);
        }
    }

    @Override
    public Upload create(String name) throws IOException {
        Path file = root.resolve(StoredNameRules.checked(name));
        confirmLock();
        try {
            DurableFolders.createPrivate(root);
            return new AtomicFileWrite(root, file);
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", file, e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = root.resolve(StoredNameRules.checked(name));
        Path folder = Objects.requireNonNull(file.getParent());
        confirmLock();
        try {
            if (Files.deleteIfExists(file)) {
                DurableFolders.sync(folder);
                for (; !folder.equals(root); folder = Objects.requireNonNull(folder.getParent())) {
                    if (Files.isSymbolicLink(folder)) {
                        return;
                    }
                    Files.delete(folder);
                }
            }
        } catch (DirectoryNotEmptyException _) {
            // A folder goes with its last file.
        } catch (IOException e) {
            throw FileErrorMessages.cannot("delete", file, e);
        }
    }

    @Override
    public synchronized void lock() throws IOException {
        if (lock != null) {
            confirmLock();
            return;
        }
        try {
            if (tryLock()) {
                removeUploads();
                return;
            }
        } catch (IOException e) {
            close();
            throw FileErrorMessages.cannot("write to", root, e);
        }
        close();
        throw StoredNameRules.locked(location());
    }

    private boolean tryLock() throws IOException {
        DurableFolders.createPrivate(root);
        Path file = root.toRealPath().resolve(StoredNameRules.LOCK);
        synchronized (LOCKED) {
            if (LOCKED.contains(file)) {
                return false;
            }
            FileChannel channel = DurableFolders.openPrivate(file, StandardOpenOption.CREATE);
            LOCKED.add(file);
            lock = new Lock(file, channel);
            lockIdentity = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return channel.tryLock() != null;
        }
    }

    /**
     * Without this check, a run would go on in the empty mount point of a lost disk, or beside a
     * run with a new lock file.
     */
    private synchronized void confirmLock() throws IOException {
        if (lock == null) {
            return;
        }
        BasicFileAttributes found = attributes(lock.file());
        if (found == null || !Objects.equals(found.fileKey(), lockIdentity)) {
            throw new IOException(
                    lock.file() + " is gone; the file or its directory was removed or unmounted");
        }
    }

    private void removeUploads() throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(root, AtomicFileWrite.PREFIX + "*")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public synchronized void close() {
        Lock held = lock;
        lock = null;
        if (held != null) {
            try {
                held.channel().close();
            } catch (IOException _) {
                // The file is empty, and its descriptor is closed in any case.
            }
            LOCKED.remove(held.file());
        }
    }
}
