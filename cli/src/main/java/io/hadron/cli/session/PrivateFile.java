package io.hadron.cli.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes small files that only their owner may read. */
public final class PrivateFile {
    private PrivateFile() {}

    /**
     * Replaces the file atomically: after a crash, the file is either old or new. If the path is a
     * link, replaces the file behind it.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, false);
    }

    /**
     * Replaces a file that another user's program may be reading. Keeps its owner. Keeps the read
     * permission of its group, unless the file was public.
     */
    public static void replaceForItsReaders(Path file, byte[] content) throws IOException {
        replace(file, content, Files.exists(file));
    }

    private static void replace(Path file, byte[] content, boolean keepReaders) throws IOException {
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path folder = target.getParent();
        if (folder == null) {
            throw new IOException(file + " is not a file in a directory");
        }
        // Java creates temporary files that only the owner can read.
        Path draft = Files.createTempFile(folder, "hadron", ".new");
        try {
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                ByteBuffer buffer = ByteBuffer.wrap(content);
                while (buffer.hasRemaining()) {
                    channel.write(buffer);
                }
                channel.force(true);
            }
            if (keepReaders) {
                copyReaders(target, draft);
            }
            Files.move(
                    draft,
                    target,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
        try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    private static void copyReaders(Path from, Path to) throws IOException {
        if (Files.getPosixFilePermissions(from.resolveSibling("."))
                .contains(PosixFilePermission.OTHERS_WRITE)) {
            return; // in a folder like /tmp, anybody may have put the old file there
        }
        PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView next =
                Files.getFileAttributeView(
                        to, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (old.permissions().contains(PosixFilePermission.GROUP_READ)
                && !old.permissions().contains(PosixFilePermission.OTHERS_READ)) {
            next.setGroup(old.group());
            next.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
        }
        if (!old.owner().equals(next.getOwner())) {
            next.setOwner(old.owner());
        }
    }
}
