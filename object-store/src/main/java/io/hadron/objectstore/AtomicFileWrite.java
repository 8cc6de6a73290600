package io.hadron.objectstore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;

/** A file that is written under a temporary name, and gets its own name after a sync. */
final class AtomicFileWrite implements ObjectStore.Upload {
    static final String PREFIX = ".hadron-upload-";

    private final Path temporary;
    private final Path target;
    private final FileChannel channel;

    AtomicFileWrite(Path root, Path target) throws IOException {
        this.temporary = root.resolve(PREFIX + UUID.randomUUID());
        this.target = target;
        this.channel = DurableFolders.openPrivate(temporary, StandardOpenOption.CREATE_NEW);
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", target, e);
        }
    }

    /** Makes the bytes so far durable. */
    void sync() throws IOException {
        try {
            channel.force(true);
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", target, e);
        }
    }

    @Override
    public void commit() throws IOException {
        Path folder = Objects.requireNonNull(target.getParent());
        try {
            channel.force(true);
            channel.close();
            DurableFolders.create(folder);
            name();
            DurableFolders.sync(folder);
        } catch (FileAlreadyExistsException _) {
            throw new ObjectStore.Taken(target + " exists already");
        } catch (IOException e) {
            throw FileErrorMessages.cannot("write", target, e);
        }
    }

    /** Gives the file its name, in a folder that exists. */
    void name() throws IOException {
        try {
            Files.createLink(target, temporary);
        } catch (FileSystemException | UnsupportedOperationException _) {
            // FAT and many shares have no links. A move checks the name too, but not atomically.
            Files.move(temporary, target);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(temporary);
    }
}
