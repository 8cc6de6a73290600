package io.hadron.server.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The node's name, data directory and properties. */
public record NodeConfig(
        @Setting(
                        value = "node-1",
                        doc =
                                "Name of this node, for people. Kept with the data: a data directory"
                                        + " belongs to one node permanently. Commands take the node's number"
                                        + " instead, which the cluster assigns: see hadron node list.")
                String id,
        @Setting(
                        value = "hadron-data",
                        doc =
                                "Data directory; created when missing. Relative to the start directory;"
                                        + " ~ is the home directory.")
                Path data,
        @Setting(
                        value = "true",
                        doc =
                                "Whether to create a new node in an empty data directory. Without node.marker,"
                                        + " set this to false once the node has data.")
                boolean create,
        @Setting(
                        value = "",
                        doc =
                                "A file on another volume than node.data, in which the node notes its id. While"
                                        + " it exists, the node refuses an empty or another node's data directory, as"
                                        + " after a missing mount. The systemd service sets /var/lib/hadron-node/id.")
                Path marker,
        @Setting(
                        value = "",
                        doc =
                                "Properties of this node, as key=value pairs separated by commas, such"
                                        + " as rack=r1,zone=a. Replicas are spread over racks and zones.")
                String properties) {
    /** Most properties of a node. */
    private static final int MAX_PROPERTIES = 32;

    public NodeConfig {
        Checks.that(
                id.matches("[-_.a-zA-Z0-9]{1,63}"), "node.id must be 1 to 63 of a-z A-Z 0-9 - _ .");
        Checks.that(!data.toString().isEmpty(), "node.data must name a directory");
        Checks.that(
                marker.toString().isEmpty()
                        || !marker.toAbsolutePath()
                                .normalize()
                                .startsWith(data.toAbsolutePath().normalize()),
                "node.marker must lie outside node.data, or it goes missing with the data");
        readProperties(properties);
    }

    /** The node's properties, sorted by key. */
    public SortedMap<String, String> propertyMap() {
        return readProperties(properties);
    }

    private static SortedMap<String, String> readProperties(String text) {
        SortedMap<String, String> found = new TreeMap<>();
        for (String pair : text.split(",")) {
            if (!pair.isBlank()) {
                Checks.that(
                        pair.strip().matches("[-_.a-zA-Z0-9]{1,63}=[-_.:/a-zA-Z0-9]{0,128}"),
                        "node.properties must be key=value pairs separated by commas, not \""
                                + Quoted.of(pair.strip())
                                + "\"");
                int equals = pair.indexOf('=');
                found.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
            }
        }
        Checks.that(
                found.size() <= MAX_PROPERTIES,
                "node.properties must have at most " + MAX_PROPERTIES + " pairs");
        return Collections.unmodifiableSortedMap(found);
    }
}
