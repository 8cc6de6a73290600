package io.hadron.harness.scenario;

import io.hadron.harness.cluster.Commands;
import io.hadron.harness.cluster.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A requirement of a scenario on the machine. */
public enum Need {
    ROOT,
    LOOP_DISK,
    COMPILER,
    DOCKER,
    /** The project's history, to build a released version. */
    HISTORY;

    /** Returns why the requirement is not met; null = it is. */
    public @Nullable String missing() {
        return switch (this) {
            case ROOT -> isRoot() ? null : "needs root";
            case LOOP_DISK ->
                    !isRoot()
                            ? "needs root, to mount disks"
                            : Files.exists(Path.of("/dev/loop-control"))
                                            && Commands.exists("mkfs.ext4")
                                    ? null
                                    : "needs loop devices and mkfs.ext4";
            case COMPILER ->
                    Commands.exists("gcc")
                            ? null
                            : "needs gcc, to build a library that intercepts system calls";
            case HISTORY -> ReleasedBuild.FIRST.missing();
            case DOCKER -> hasDocker() ? null : "no Docker engine runs here";
        };
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static boolean hasDocker() {
        try {
            Commands.run("docker", "info", "--format", "{{.ServerVersion}}");
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
