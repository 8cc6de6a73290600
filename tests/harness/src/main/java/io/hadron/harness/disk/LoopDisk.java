package io.hadron.harness.disk;

import io.hadron.harness.cluster.Commands;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A disk for one node: an ext4 file system in a file. It can lose power, block all writes, or
 * return to an earlier state. Needs root.
 */
public final class LoopDisk implements AutoCloseable {
    private final Path image;
    private final Path mount;
    private boolean mounted;

    private LoopDisk(Path image, Path mount) {
        this.image = image;
        this.mount = mount;
    }

    /** Creates an empty disk of this size and mounts it. */
    public static LoopDisk make(Path folder, String name, long bytes)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path image = folder.resolve(name + ".img");
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes); // a sparse file
        }
        Commands.run("mkfs.ext4", "-q", "-F", "-E", "lazy_itable_init=1", image.toString());
        var disk = new LoopDisk(image, Files.createDirectories(folder.resolve(name)));
        disk.mount();
        return disk;
    }

    /** Returns the root directory of the disk. */
    public Path root() {
        return mount;
    }

    /** Mounts the disk. The file system replays its journal, like after a crash. */
    public void mount() throws IOException, InterruptedException {
        Commands.run("mount", "-o", "loop", image.toString(), mount.toString());
        mounted = true;
    }

    public void unmount() throws IOException, InterruptedException {
        if (mounted) {
            Commands.run("umount", mount.toString());
            mounted = false;
        }
    }

    /**
     * Simulates a power failure: from now on, nothing reaches the disk, and unsynced data is lost.
     * Processes that use the disk get errors. But a sync that is running at this moment may falsely
     * succeed, so suspend all nodes on the disk first.
     */
    public void cutPower() throws IOException {
        Shutdown.withoutFlush(mount);
    }

    /** Ends the power failure. No process may use the disk. */
    public void powerOn() throws IOException, InterruptedException {
        unmount();
        mount();
    }

    /** Blocks all writes until {@link #thaw}. */
    public void freeze() throws IOException, InterruptedException {
        Commands.run("fsfreeze", "-f", mount.toString());
    }

    public void thaw() throws IOException, InterruptedException {
        Commands.run("fsfreeze", "-u", mount.toString());
    }

    /** Copies the disk's current content. No process may use the disk. */
    public void save(Path copy) throws IOException, InterruptedException {
        unmount();
        Commands.run("cp", "--sparse=always", image.toString(), copy.toString());
        mount();
    }

    /**
     * Replaces the disk's content by an earlier copy, like a restored backup. No process may use
     * the disk.
     */
    public void restore(Path copy) throws IOException, InterruptedException {
        unmount();
        Commands.run("cp", "--sparse=always", copy.toString(), image.toString());
        mount();
    }

    @Override
    public void close() {
        try {
            unmount();
            Files.deleteIfExists(image);
        } catch (IOException e) {
            System.err.println("could not remove " + mount + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
