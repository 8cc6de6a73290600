package io.hadron.operations.plugin;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pushed plugin, with its current version.
 *
 * @param namespace the namespace of the plugin
 * @param name its name in documents
 * @param sha256 the checksum of the current version; null until the first push has ended
 * @param types the types that a jar provides, such as source:s3
 * @param form the kind of the file
 * @param size of the file, in bytes
 * @param versions all stored versions
 */
public record PluginRow(
        String namespace,
        String name,
        @Nullable String sha256,
        List<String> types,
        PluginForm form,
        long size,
        List<Version> versions) {

    /**
     * A stored version of a plugin.
     *
     * @param sha256 the checksum of its file
     * @param size in bytes
     * @param pushed when it was stored
     * @param pinnedBy the connectors and jobs that name this version, as Kind/name
     */
    public record Version(String sha256, long size, Instant pushed, List<String> pinnedBy) {}
}
