package io.hadron.operations.group;

/**
 * A group that was deleted.
 *
 * @param object such as {@code Group/shop/billing}
 * @param deleted always true
 */
public record DeletedGroup(String object, boolean deleted) {}
