package io.hadron.server;

import io.hadron.server.auth.AdminTokenFiles;
import io.hadron.server.node.NodeStartException;
import io.hadron.storage.rocksdb.RocksStore;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hadron server admin-token}. */
@Command(
        name = "admin-token",
        description = {
            "End a lockout: make a new token with the name admin and all rights. It replaces the old one.",
            "Run it on the machine of a node, as the node's user or as root. Prints the path of the token's file."
        },
        mixinStandardHelpOptions = true)
final class AdminTokenCommand implements Callable<Integer> {
    private static final long POLL_MS = 100;
    private static final long NOTICE_MS = 2_000;
    private static final long PATIENCE_MS = 30_000;

    @Mixin private final ServerMain.NodeOptions node = new ServerMain.NodeOptions();

    @Override
    public Integer call() throws InterruptedException {
        return ServerMain.run(
                () -> node.load(Map.of()),
                config -> {
                    System.out.println(run(config.node().data(), System.err));
                    return 0;
                });
    }

    /** Returns the file that holds the token, or will hold it once the node has started. */
    static Path run(Path data, PrintStream messages)
            throws NodeStartException, InterruptedException {
        if (Files.notExists(data.resolve("node.properties"))) {
            throw new NodeStartException(
                    "there is no Hadron data in " + data,
                    "Name the data directory of a node with --data.");
        }
        AdminTokenFiles files = new AdminTokenFiles(data);
        try {
            String token = files.offer();
            if (RocksStore.userOf(data.resolve("store")) == 0) {
                messages.println(
                        "The node does not run. At its next start, it registers the token admin and writes this file:");
            } else {
                awaitNode(files, token, messages);
                messages.println(
                        "The token admin is registered. Use this file with --token-file, and move it to a safe place:");
            }
            return files.registered();
        } catch (IOException e) {
            throw new NodeStartException(
                    "data directory " + data + " cannot be used: " + e,
                    "Run the command as the node's user or as root, and check that the disk has room.");
        }
    }

    private static void awaitNode(AdminTokenFiles files, String token, PrintStream messages)
            throws IOException, NodeStartException, InterruptedException {
        for (long waitedMs = 0; Files.exists(files.offered()); waitedMs += POLL_MS) {
            if (waitedMs == NOTICE_MS) {
                messages.println("Waiting for the node to register the token.");
            } else if (waitedMs == PATIENCE_MS) {
                throw new NodeStartException(
                        "the node has not registered the token yet, and keeps trying",
                        "See its log: a majority of the cluster controller must run. To withdraw the token, delete "
                                + files.offered()
                                + ".");
            }
            Thread.sleep(POLL_MS);
        }
        if (!token.equals(AdminTokenFiles.read(files.registered()))) {
            throw new NodeStartException(
                    "the node has refused the token",
                    "Its log names the cause. Remove the cause, and repeat the command.");
        }
    }
}
