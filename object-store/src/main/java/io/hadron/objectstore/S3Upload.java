package io.hadron.objectstore;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;

/** Collects an object in a temporary file, since its request begins with its length and hash. */
final class S3Upload implements ObjectStore.Upload {
    interface Sender {
        void send(S3Body body) throws IOException;
    }

    private final Path folder;
    private final Sender sender;
    private final MessageDigest md5 = S3Body.digest();

    /** An interrupt, which ends an attempt, would close a channel for the next attempt too. */
    private final RandomAccessFile file;

    S3Upload(Path folder, Sender sender) throws IOException {
        this.folder = folder;
        this.sender = sender;
        try {
            // The file loses its name at once, so a killed process leaves nothing.
            Path path = Files.createTempFile(folder, "hadron-", ".upload");
            try {
                file = new RandomAccessFile(path.toFile(), "rw");
            } finally {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        md5.update(bytes.duplicate());
        try {
            while (bytes.hasRemaining()) {
                file.getChannel().write(bytes);
            }
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    private static IOException failure(Path folder, IOException cause) {
        return FileErrorMessages.cannot("prepare an upload in TMPDIR,", folder, cause);
    }

    @Override
    public void commit() throws IOException {
        sender.send(
                new S3Body(
                        this::read,
                        file.length(),
                        Base64.getEncoder().encodeToString(md5.digest())));
    }

    private synchronized int read(ByteBuffer into, long position) throws IOException {
        file.seek(position);
        int count = file.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
        into.position(into.position() + Math.max(0, count));
        return count;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
