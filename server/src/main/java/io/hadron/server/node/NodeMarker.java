package io.hadron.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.server.config.NodeConfig;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The file {@code node.marker}, which names the machine's node outside its data directory. A
 * missing mount looks like a first start, and only this file tells them apart.
 */
final class NodeMarker {
    private final Path file;
    private final Path data;

    NodeMarker(NodeConfig config) {
        this.file = config.marker();
        this.data = config.data();
    }

    /** Refuses a data directory without the noted node. Changes nothing. */
    void check() throws NodeStartException {
        String noted = isSet() ? read(file) : "";
        if (noted.isEmpty()) {
            return;
        }
        if (ids(noted).isEmpty()) {
            throw new NodeStartException(
                    "node.marker names " + file + ", which holds no node's id",
                    "Name a file that only this node uses. If the file is damaged, check that "
                            + data
                            + " is mounted, and delete the file.");
        }
        String found =
                FirstStart.isUnderWay(data) ? "" : ids(read(data.resolve(NodeIdentity.FILE)));
        boolean damaged = found.isEmpty() && Files.exists(data.resolve(SessionWitness.FILE));
        if (!damaged && !found.equals(ids(noted))) {
            throw new NodeStartException(
                    (found.isEmpty()
                                    ? "there is no Hadron data in " + data
                                    : data + " holds another node (" + found + ")")
                            + ", but this machine has run a node before ("
                            + ids(noted)
                            + ")",
                    "Check that the volume is mounted and node.data is right. If you have replaced the disk on purpose, delete "
                            + file
                            + " and start again. In a cluster, first set cluster.bootstrap: false and point cluster.join at the other nodes, or this node begins a new cluster.");
        }
    }

    /** Notes the node, once its first start can no longer begin anew. */
    void note(NodeIdentity identity) throws NodeStartException {
        if (isSet() && read(file).isEmpty()) {
            String text = "cluster=" + identity.cluster() + "\nnode=" + identity.node() + "\n";
            try {
                Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
                DurableFile.replace(file, text.getBytes(UTF_8));
            } catch (IOException e) {
                throw new NodeStartException(
                        "node.marker cannot be written: " + e,
                        "Create its directory, and let the node's user write there.");
            }
        }
    }

    private boolean isSet() {
        return !file.toString().isEmpty();
    }

    private static String ids(String properties) {
        return String.join(
                ", ",
                properties
                        .lines()
                        .filter(line -> line.matches("(cluster|node)=.*"))
                        .sorted()
                        .toList());
    }

    private static String read(Path path) throws NodeStartException {
        try {
            return new String(Files.readAllBytes(path), UTF_8);
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new NodeStartException(
                    path + " cannot be read: " + e, "Check that the node's user may read it.");
        }
    }
}
