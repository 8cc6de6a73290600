package io.hadron.core.model;

/** The kinds of errors in a change. The names are stable because scripts read them. */
public enum ProblemCode {
    INVALID_YAML("The text is not YAML, or uses YAML features that documents may not use."),
    TOO_LARGE("The text is too large, too deeply nested or has too many elements."),
    UNKNOWN_KIND("The document has a kind that does not exist."),
    UNKNOWN_FIELD("The document has a field that its kind does not define."),
    DUPLICATE_FIELD("A field appears twice."),
    MISSING_FIELD("A required field is missing."),
    INVALID_VALUE("A value has the wrong type, cannot be read or is out of range."),
    INVALID_NAME("A name breaks the naming rules."),
    DUPLICATE_OBJECT("The change set contains the same object twice."),
    NOT_AVAILABLE_YET("This version does not support the feature yet."),
    UNKNOWN_NAMESPACE("The namespace exists neither in the cluster nor in the change set."),
    UNKNOWN_STREAM("The stream exists neither in the cluster nor in the change set."),
    UNKNOWN_STAGE("A stage names a stage that its pipeline does not have."),
    UNKNOWN_OUTPUT("A stage depends on an output that the other stage does not declare."),
    DUPLICATE_STAGE("Two stages of a pipeline have the same name."),
    DUPLICATE_OUTPUT("Two outputs of a stage have the same name."),
    PIPELINE_CYCLE("Stages wait for each other in a cycle."),
    ENDLESS_PIPELINE(
            "Pipelines without triggers write to their own input, directly or through each other."),
    UNKNOWN_OBJECT("The object to delete does not exist."),
    IN_USE("Another object depends on this object."),
    PROTECTED(
            "The last node and the namespace default cannot be removed. Built-in roles cannot be changed."),
    PARTITIONS_ONLY_GROW("The number of partitions cannot be reduced."),
    TOO_FEW_NODES("The cluster has fewer nodes than the stream needs replicas."),
    DATA_LOSS_NOT_ALLOWED(
            "The change loses data, and the request does not allow that for the object."),
    STALE_REVISION("A newer revision of the branch is already deployed."),
    REVISION_REUSED("The same revision was already deployed with other content."),
    OTHER_BRANCH("Another branch manages the object."),
    STATE_CHANGED("The schema or a credential changed after it was checked."),
    REQUEST_ID_REUSED("The request id was already used for another change set."),
    LIMIT_EXCEEDED(
            "The change exceeds the allowed number of objects, stages, partitions or nodes."),
    FOREIGN_NODE("The node has the wrong cluster id, data directory or session."),
    UNKNOWN_NODE("The node is not in the cluster."),
    OLD_NODE("The node's build does not know the feature level."),
    NODE_NOT_DRAINED("The node is up and still holds replicas."),
    ONLY_COPY("The node holds the only remaining copy of some data."),
    UNKNOWN_CONTROL_GROUP("The cluster has no control group with this number."),
    RECOVERY_NOT_POSSIBLE(
            "No forced recovery: a majority is left, or the chosen node has no copy."),
    UNKNOWN_ROLE("The role exists neither in the cluster nor in the change set."),
    ALREADY_EXISTS("A user, token or job of this name exists already."),
    WEAKER_SECURITY("The cluster admits only nodes in the security mode required."),
    NOT_IN_FILES("The branch has objects that the files lack. Prune or keep them.");

    private final String meaning;

    ProblemCode(String meaning) {
        this.meaning = meaning;
    }

    /** Returns one sentence for the reference page of error codes. */
    public String meaning() {
        return meaning;
    }
}
