package io.hadron.harness.scenario;

import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.fixtures.os.Commands;
import io.hadron.harness.cluster.ReleasedBuild;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A requirement of a scenario on the machine. */
public enum Need {
    ROOT,
    LOOP_DISK,
    COMPILER,
    DOCKER,
    /** Nodes without TLS, because the harness plays other nodes. */
    PLAIN_PORTS,
    /** The project's history, to build a released version. */
    HISTORY;

    /** Returns why the requirement is not met; null = it is. */
    public @Nullable String missing() {
        return switch (this) {
            case ROOT -> Commands.isRoot() ? null : "needs root";
            case LOOP_DISK -> LoopDisk.missing();
            case COMPILER ->
                    Commands.exists("gcc")
                            ? null
                            : "needs gcc, to build a library that intercepts system calls";
            case PLAIN_PORTS -> null;
            case HISTORY -> ReleasedBuild.FIRST.missing();
            case DOCKER -> hasDocker() ? null : "no Docker engine runs here";
        };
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
