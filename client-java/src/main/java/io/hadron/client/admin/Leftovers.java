package io.hadron.client.admin;

/**
 * What becomes of the objects that the {@linkplain ChangeSet#branch branch} of a change set manages
 * and that its files lack.
 */
public enum Leftovers {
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
