package io.hadron.operations.backup.format;

import io.hadron.client.admin.ObjectRef;

/**
 * A document as the cluster renders it.
 *
 * @param paused whether the group, pipeline or connector was paused
 */
public record SavedDocument(ObjectRef ref, String yaml, boolean paused) {}
