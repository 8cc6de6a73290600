package io.hadron.server.api.access;

import io.hadron.core.model.Kind;
import io.hadron.core.model.RoleSpec.Verb;
import org.jspecify.annotations.Nullable;

/** A right that an operation can need. The {@link Policy} decides which rights imply others. */
public enum Right {
    /** Append records to a stream. */
    PUBLISH,
    /** Read the records of a stream. */
    CONSUME,
    /** Create a consumer group, join it, and settle its messages. */
    GROUPS,
    /** Work on a stage of a pipeline. */
    STAGES,
    /** Take topic messages away from others, as a member of a queue or as a responder. */
    TOPICS,
    /** Publish or ask on a topic. */
    TOPICS_SEND,
    /** Receive copies of topic messages. */
    TOPICS_LISTEN,
    /** See an object, its offsets and its figures. */
    VIEW,
    /** Change or delete an object, or change its progress. */
    MANAGE,
    /** Change, delete or pause a connector. */
    CONNECTORS,
    /** Submit, cancel or delete a job. */
    JOBS,
    /** Change an account, or name it in a document. */
    ACCOUNTS,
    /** Push or delete a plugin. */
    PLUGINS,
    /** Be a worker of a namespace. */
    WORK,
    /** Read the reports of a namespace's workers. Other rights imply it. */
    REPORTS,
    /** See nodes and transactions. */
    CLUSTER_VIEW,
    /** Drain, cordon, rebalance, pause, retry and abort. */
    CLUSTER_OPERATE,
    /** Change namespaces, access, members and the feature level. */
    CLUSTER_ADMIN,
    /** Make the calls that nodes make on each other's broker ports. */
    NODE,
    /** Start a session. A password gives only this right. */
    LOGIN,
    /** Use the caller's own channels and transactions, and operations that show no object. */
    EVERY_CALLER;

    /** Returns the right that changes an object of this kind. */
    static Right toChange(Kind kind) {
        return switch (kind) {
            case STREAM, GROUP, PIPELINE, SCHEDULE -> MANAGE;
            case CONNECTOR -> CONNECTORS;
            case JOB -> JOBS;
            case ACCOUNT -> ACCOUNTS;
            case PLUGIN -> PLUGINS;
            case NAMESPACE, ROLE, ISSUER, USER, TOKEN, LINK -> CLUSTER_ADMIN;
        };
    }

    /** Returns the field of a role's rule that grants this right, or null if no rule does. */
    @Nullable Verb verb() {
        return switch (this) {
            case PUBLISH -> Verb.PUBLISH;
            case CONSUME -> Verb.CONSUME;
            case GROUPS -> Verb.GROUPS;
            case STAGES -> Verb.STAGES;
            case TOPICS -> Verb.TOPICS;
            case TOPICS_SEND -> Verb.TOPICS_SEND;
            case TOPICS_LISTEN -> Verb.TOPICS_LISTEN;
            case VIEW -> Verb.VIEW;
            case MANAGE -> Verb.MANAGE;
            case CONNECTORS -> Verb.CONNECTORS;
            case JOBS -> Verb.JOBS;
            case ACCOUNTS -> Verb.ACCOUNTS;
            case PLUGINS -> Verb.PLUGINS;
            case WORK -> Verb.WORK;
            case REPORTS, CLUSTER_VIEW, CLUSTER_OPERATE, CLUSTER_ADMIN, NODE, LOGIN, EVERY_CALLER ->
                    null;
        };
    }
}
