package io.hadron.harness.disk;

import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.SharedLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes every fsync of a node's write-ahead log fail while the fault is armed. Uses a C library
 * that intercepts the call.
 */
public final class SyncFault {
    private final Path flag;

    private SyncFault(Path flag) {
        this.flag = flag;
    }

    /** Prepares a node before its start. */
    public static SyncFault on(Node node, Path work) throws IOException, InterruptedException {
        Path library = SharedLibrary.build("failing-fsync", work);
        Path flag = work.resolve("fail-" + node.name());
        node.set("LD_PRELOAD", library.toString());
        node.set("FAIL_SYNC_FLAG", flag.toString());
        return new SyncFault(flag);
    }

    /** Lets syncs fail from now on. */
    public void arm() throws IOException {
        Files.createFile(flag);
    }

    /** Lets syncs succeed again. */
    public void disarm() throws IOException {
        Files.deleteIfExists(flag);
    }
}
