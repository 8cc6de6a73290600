package io.hadron.client.admin;

/**
 * Decides on the leftovers of a change set: the objects that its {@linkplain ChangeSet#branch
 * branch} manages and its files lack.
 */
public enum LeftoverPolicy {
    /** The change set is refused while there are any, from feature level 20 on. The default. */
    REFUSE,

    /**
     * They are deleted in the same change. {@link ChangeSet#allowDataLoss} must name those that
     * hold data. Objects outside the namespaces of the files are not deleted, and the change set is
     * refused while there are any.
     */
    PRUNE,

    /** They stay as they are, and in the branch, so the next change set must decide again. */
    KEEP
}
