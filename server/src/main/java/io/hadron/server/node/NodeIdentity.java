package io.hadron.server.node;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a data directory: written before all other files, and checked at every start. The
 * stores in the directory have their own identity files.
 *
 * @param cluster id of the cluster
 * @param node number of the node
 * @param name of the node, as configured when the directory was made
 * @param first the first start in this directory, if this is one
 */
record NodeIdentity(UUID cluster, int node, String name, @Nullable First first) {
    /**
     * The first start of a node.
     *
     * @param storeId id of the new store
     */
    record First(FirstStart mark, UUID storeId, Founded founded) {}

    /** Finds the cluster and the number of a new node. */
    @FunctionalInterface
    interface Founder {
        /**
         * Founds or joins a cluster. May block.
         *
         * @param storeId id of the node's new store
         */
        Founded found(UUID storeId) throws NodeStartException, InterruptedException;
    }

    /**
     * A new node.
     *
     * @param joins whether the node joins an existing cluster
     * @param controllers addresses of the controllers of that cluster, by node
     */
    record Founded(UUID cluster, NodeId node, boolean joins, Map<NodeId, String> controllers) {
        static Founded alone() {
            return new Founded(UUID.randomUUID(), new NodeId(FIRST_NODE), false, Map.of());
        }
    }

    static final String FILE = "node.properties";
    private static final int FIRST_NODE = 1;

    /** Names that file systems and file managers put into an empty directory. */
    private static final String LEFT_BY_SYSTEMS =
            "lost\\+found|\\.DS_Store|\\.snapshots?|\\.zfs|\\.nfs.*|\\.(git)?keep";

    NodeId self() {
        return new NodeId(node);
    }

    /** Whether this start has created the identity. */
    boolean fresh() {
        return first != null;
    }

    /** Whether this start joins an existing cluster. */
    boolean joins() {
        return first != null && first.founded().joins();
    }

    /** Ends the first start: from now on the data must not be deleted. */
    void established() throws NodeStartException {
        if (first != null) {
            try {
                first.mark().end();
            } catch (IOException e) {
                throw new NodeStartException(
                        "the data directory cannot be used: " + e, "Check that it may be written.");
            }
        }
    }

    /** Reads the directory's identity, or makes one in an empty directory. */
    static NodeIdentity open(Path data, String name, boolean mayCreate, Founder founder)
            throws NodeStartException, InterruptedException {
        try {
            Path file = data.resolve(FILE);
            if (Files.exists(file) && !FirstStart.isUnderWay(data)) {
                return read(file, name);
            }
            if (!mayCreate) {
                throw new NodeStartException(
                        "there is no Hadron data in " + data,
                        "Check that the volume is mounted and node.data is right. To create a new node there, set node.create: true.");
            }
            if (!FirstStart.isUnderWay(data) && !isEmpty(data)) {
                throw new NodeStartException(
                        data + " is not empty and holds no Hadron data",
                        "Name another directory with node.data or --data.");
            }
            return create(data, name, founder);
        } catch (IOException | UncheckedIOException e) {
            throw new NodeStartException(
                    "data directory " + data + " cannot be used: " + e,
                    "Check that it exists and may be written.");
        }
    }

    static boolean isEmpty(Path data) throws IOException {
        if (!Files.exists(data)) {
            return true;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(data)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (!name.matches(LEFT_BY_SYSTEMS)
                        && !name.equals(LibraryFolder.NAME)
                        && !name.equals(VirtualTime.FILE)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static NodeIdentity read(Path file, String name)
            throws IOException, NodeStartException {
        Properties found = new Properties();
        found.load(new StringReader(Files.readString(file)));
        if (found.getProperty("format") == null) {
            throw damaged(file, "it has no format");
        }
        if (format(found) < FeatureLevel.FIRST || format(found) > FeatureLevel.NEWEST) {
            throw new NodeStartException(
                    file
                            + " has format "
                            + found.getProperty("format")
                            + ", the feature level of the cluster; this build knows levels up to "
                            + FeatureLevel.NEWEST,
                    "Start the build that the other nodes run. The data was not touched.");
        }
        String known = found.getProperty("name", "");
        if (!known.equals(name)) {
            throw new NodeStartException(
                    file.getParent() + " belongs to node " + known + ", but this node is " + name,
                    "Set node.id to " + known + ", or use another data directory.");
        }
        try {
            return new NodeIdentity(
                    UUID.fromString(found.getProperty("cluster", "")),
                    Integer.parseInt(found.getProperty("node", "")),
                    known,
                    null);
        } catch (IllegalArgumentException e) {
            throw damaged(file, e.toString());
        }
    }

    private static NodeStartException damaged(Path file, String how) {
        return new NodeStartException(
                file + " is damaged: " + how,
                "Restore the file from a backup, or write it again: format="
                        + FeatureLevel.FIRST
                        + ", cluster and node as in the file store/identity, and name= with the node.id of this node; each on its own line.");
    }

    private static int format(Properties found) {
        String format = found.getProperty("format", "");
        return format.matches("[0-9]{1,9}") ? Integer.parseInt(format) : 0;
    }

    /**
     * Saves the feature level of the data. Older builds refuse the directory before they open any
     * data.
     */
    static void mark(Path data, int level) throws IOException {
        Path file = data.resolve(FILE);
        Properties found = new Properties();
        found.load(new StringReader(Files.readString(file)));
        if (format(found) < FeatureLevel.FIRST) {
            throw new IOException(file + " has no format any more");
        }
        if (format(found) < level) {
            write(
                    data,
                    level,
                    found.getProperty("cluster", ""),
                    found.getProperty("node", ""),
                    found.getProperty("name", ""));
        }
    }

    private static NodeIdentity create(Path data, String name, Founder founder)
            throws IOException, NodeStartException, InterruptedException {
        Files.createDirectories(data);
        FirstStart mark = FirstStart.begin(data);
        UUID storeId = mark.storeId();
        Founded founded = founder.found(storeId);
        NodeIdentity identity =
                new NodeIdentity(
                        founded.cluster(),
                        founded.node().value(),
                        name,
                        new First(mark, storeId, founded));
        write(
                data,
                FeatureLevel.FIRST,
                identity.cluster.toString(),
                Integer.toString(identity.node),
                name);
        return identity;
    }

    private static void write(Path data, int format, String cluster, String node, String name)
            throws IOException {
        Path file = data.resolve(FILE);
        String text =
                "format="
                        + format
                        + "\ncluster="
                        + cluster
                        + "\nnode="
                        + node
                        + "\nname="
                        + name
                        + "\n";
        DurableFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
