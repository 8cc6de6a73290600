package io.hadron.kafka.topic;

import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.Arrays;
import org.apache.kafka.common.acl.AclOperation;

/** A caller's rights as Kafka's bit fields of authorized operations. */
public record AllowedOperations(Catalog catalog) {
    int onTopic(String topic) {
        return bits(
                        Topics.needs(Right.VIEW, topic),
                        AclOperation.DESCRIBE,
                        AclOperation.DESCRIBE_CONFIGS)
                | bits(Topics.needs(Right.CONSUME, topic), AclOperation.READ)
                | bits(Topics.needs(Right.PUBLISH, topic), AclOperation.WRITE)
                | bits(
                        Topics.needs(Right.MANAGE, topic),
                        AclOperation.CREATE,
                        AclOperation.DELETE,
                        AclOperation.ALTER,
                        AclOperation.ALTER_CONFIGS);
    }

    public int onGroup(String group) {
        return bits(
                        GroupConfigs.needs(Right.VIEW, group),
                        AclOperation.DESCRIBE,
                        AclOperation.DESCRIBE_CONFIGS)
                | bits(GroupConfigs.needs(Right.GROUPS, group), AclOperation.READ)
                | bits(
                        GroupConfigs.needs(Right.MANAGE, group),
                        AclOperation.DELETE,
                        AclOperation.ALTER_CONFIGS);
    }

    int onCluster() {
        return bits(
                        Needs.EVERY_CALLER,
                        AclOperation.IDEMPOTENT_WRITE,
                        AclOperation.DESCRIBE_CONFIGS)
                | bits(Needs.cluster(Right.CLUSTER_VIEW), AclOperation.DESCRIBE)
                | bits(
                        Needs.cluster(Right.CLUSTER_ADMIN),
                        AclOperation.CREATE,
                        AclOperation.ALTER,
                        AclOperation.ALTER_CONFIGS,
                        AclOperation.CLUSTER_ACTION);
    }

    private int bits(Needs needs, AclOperation... operations) {
        return catalog.allows(needs)
                ? Arrays.stream(operations).mapToInt(operation -> 1 << operation.code()).sum()
                : 0;
    }
}
