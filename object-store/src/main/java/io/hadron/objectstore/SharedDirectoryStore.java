package io.hadron.objectstore;

import io.hadron.objectstore.ObjectStore.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A shared store in a directory, which is never created here.
 *
 * <p>The first part of a name is its <i>home</i> folder. Only a file directly in a home creates
 * that folder, and it is never removed. Any other request fails without its home, so an empty mount
 * point is neither written to nor taken for a loss of files.
 */
public final class SharedDirectoryStore implements SharedStore {
    private static final int PART_BYTES = 256 << 10;

    /** One sync of a whole file could take so long that a slow share would look hung. */
    private static final int PARTS_PER_SYNC = 8;

    private static final int NAMING_ATTEMPTS = 20;
    private static final int MAX_DEPTH = 8;
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path root;
    private final DirectoryStore files;
    private volatile long nextSweepNanos = System.nanoTime();

    public SharedDirectoryStore(Path root) {
        this.root = root.toAbsolutePath();
        this.files = new DirectoryStore(root);
    }

    @Override
    public String location() {
        return files.location();
    }

    @Override
    public void put(String name, long size, Content content) throws IOException {
        Path file = root.resolve(StoredNameRules.checked(name));
        Path base = requireBase(name);
        removeAbandonedUploads(base);
        try (AtomicFileWrite upload = begin(base, file);
                InputStream in = content.open()) {
            byte[] part = new byte[PART_BYTES];
            int parts = 0;
            for (int count = in.read(part); count >= 0; count = in.read(part)) {
                upload.write(ByteBuffer.wrap(part, 0, count));
                if (++parts % PARTS_PER_SYNC == 0) {
                    upload.sync();
                }
            }
            upload.sync();
            if (!commit(upload, base, file)) {
                throw new ObjectStore.Taken(file + " exists already");
            }
        }
    }

    private static AtomicFileWrite begin(Path base, Path file) throws IOException {
        try {
            return new AtomicFileWrite(base, file);
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", file, e);
        }
    }

    /** Returns false if the name exists. */
    private static boolean commit(AtomicFileWrite upload, Path base, Path file) throws IOException {
        try {
            boolean named = name(upload, base, parent(file));
            // The process that has made a folder or the existing file may have died before its
            // sync.
            for (Path inner = file; !inner.equals(base); inner = parent(inner)) {
                DurableFolders.sync(parent(inner));
            }
            return named;
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", file, e);
        }
    }

    private static boolean name(AtomicFileWrite upload, Path base, Path folder) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                createBelow(base, folder);
                upload.name();
                return true;
            } catch (FileAlreadyExistsException _) {
                return false;
            } catch (NoSuchFileException e) {
                // Another process has removed the folder together with its last file.
                if (attempt == NAMING_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static void createBelow(Path base, Path folder) throws IOException {
        if (!folder.equals(base)) {
            createBelow(base, parent(folder));
            try {
                Files.createDirectory(folder);
                DurableFolders.copyMode(parent(folder), folder);
            } catch (FileAlreadyExistsException _) {
                // Only the first file of a folder creates it.
            }
        }
    }

    /** If a wrong clock makes a running upload look old, that upload fails and is repeated. */
    private void removeAbandonedUploads(Path base) {
        if (base.equals(root) || System.nanoTime() - nextSweepNanos < 0) {
            return;
        }
        nextSweepNanos = System.nanoTime() + ABANDONED.toNanos();
        Instant limit = Instant.now().minus(ABANDONED);
        try (DirectoryStream<Path> uploads =
                Files.newDirectoryStream(base, AtomicFileWrite.PREFIX + "*")) {
            for (Path upload : uploads) {
                BasicFileAttributes found = DirectoryStore.attributes(upload);
                if (found != null && found.lastModifiedTime().toInstant().isBefore(limit)) {
                    Files.deleteIfExists(upload);
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // The request that follows reports a fault of the directory, and the next sweep tries
            // again.
        }
    }

    @Override
    public int read(String name, long position, int length, Sink sink) throws IOException {
        try (InputStream in = files.read(name, position, length)) {
            return RangeStream.copy(in, length, sink);
        } catch (ObjectStore.Missing e) {
            requireBase(name);
            throw e;
        }
    }

    @Override
    public List<Entry> list(String folder, String after, int limit) throws IOException {
        StoredNameRules.checked(folder.replaceAll("/$", ""));
        List<Entry> entries = new ArrayList<>();
        try {
            collect(folder, after, limit, entries);
        } catch (DirectoryIteratorException e) {
            throw FileErrorMessages.cannot(
                    "list", root.resolve(folder), Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw FileErrorMessages.cannot("list", root.resolve(folder), e);
        }
        requireBase(folder);
        return entries;
    }

    private void collect(String folder, String after, int limit, List<Entry> entries)
            throws IOException {
        String from = "";
        while (true) {
            NavigableMap<String, Long> page = children(folder, after, from, limit);
            for (var child : page.entrySet()) {
                String name = child.getKey();
                if (!name.endsWith("/")) {
                    entries.add(new Entry(name, child.getValue()));
                } else if (name.split("/").length < MAX_DEPTH) {
                    collect(name, after, limit, entries);
                }
                if (entries.size() >= limit) {
                    return;
                }
            }
            if (page.size() < limit) {
                return;
            }
            from = page.lastKey();
        }
    }

    /**
     * Returns the first names behind {@code from}, with their sizes. A folder's name ends with a
     * slash, so that it sorts as its files do.
     */
    private NavigableMap<String, Long> children(String folder, String after, String from, int limit)
            throws IOException {
        NavigableMap<String, Long> page = new TreeMap<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(root.resolve(folder))) {
            for (Path child : children) {
                String name = folder + child.getFileName();
                // A folder may have a million files, and on a share each look at one is a request.
                if (name.startsWith(".", folder.length())
                        || !reachesBeyond(name + "/", after)
                        || (page.size() == limit && name.compareTo(page.lastKey()) > 0)) {
                    continue;
                }
                BasicFileAttributes found = DirectoryStore.attributes(child);
                String key = found != null && found.isDirectory() ? name + "/" : name;
                if (found != null && reachesBeyond(key, after) && key.compareTo(from) > 0) {
                    page.put(key, found.size());
                }
                if (page.size() > limit) {
                    page.pollLastEntry();
                }
            }
        } catch (NoSuchFileException _) {
            // A folder goes with its last file.
        }
        return page;
    }

    private static boolean reachesBeyond(String name, String after) {
        return name.compareTo(after) > 0 || (name.endsWith("/") && after.startsWith(name));
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = root.resolve(StoredNameRules.checked(name));
        Path base = requireBase(name);
        removeAbandonedUploads(base);
        try {
            Files.deleteIfExists(file);
            DurableFolders.sync(parent(file));
            for (Path folder = parent(file);
                    folder.getNameCount() > root.getNameCount() + 1
                            && !Files.isSymbolicLink(folder);
                    folder = parent(folder)) {
                Files.delete(folder);
            }
        } catch (DirectoryNotEmptyException | NoSuchFileException _) {
            // The folder has other files, or another process has removed it.
        } catch (IOException e) {
            throw FileErrorMessages.cannot("delete", file, e);
        }
    }

    /**
     * Returns the folder that must exist for a name: its home, or the root if the name may create
     * its home.
     */
    private Path requireBase(String name) throws IOException {
        String[] parts = name.split("/", -1);
        Path base = parts.length > 2 ? root.resolve(parts[0]) : root;
        try {
            if (DirectoryStore.attributes(base) != null) {
                return base;
            }
        } catch (IOException e) {
            throw FileErrorMessages.cannot("read", base, e);
        }
        throw new IOException(
                base
                        + " does not exist; check that "
                        + location()
                        + " is the shared directory, and that it is mounted");
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    @Override
    public void close() {
        files.close();
    }
}
