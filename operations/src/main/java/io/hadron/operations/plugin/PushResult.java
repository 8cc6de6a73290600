package io.hadron.operations.plugin;

import java.util.List;

/**
 * The result of pushing a plugin.
 *
 * @param namespace the namespace of the plugin
 * @param name its name in documents
 * @param sha256 the checksum of the file
 * @param types the types that a jar provides, such as source:s3
 * @param form the kind of the file
 * @param size of the file, in bytes
 * @param changed false if this file was the current version already
 */
public record PushResult(
        String namespace,
        String name,
        String sha256,
        List<String> types,
        PluginForm form,
        long size,
        boolean changed) {}
