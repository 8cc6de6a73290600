package io.hadron.objectstore;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;

/** Gives errors of the file system a message with both the file and the cause. */
final class FileErrorMessages {
    private FileErrorMessages() {}

    static IOException cannot(String verb, Path file, IOException failure) {
        String cause =
                switch (failure) {
                    case AccessDeniedException _ -> "permission denied";
                    case NoSuchFileException e -> e.getFile() + " does not exist";
                    case NotDirectoryException e -> e.getFile() + " is not a directory";
                    case FileAlreadyExistsException e -> e.getFile() + " is not a directory";
                    case FileSystemException e when e.getReason() != null -> e.getReason();
                    default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
                };
        return new IOException("cannot " + verb + " " + file + ": " + cause, failure);
    }
}
