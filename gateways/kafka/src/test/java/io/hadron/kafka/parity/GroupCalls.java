package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** A group and its offsets. It has at most one member, so that no request waits for another. */
final class GroupCalls {
    private static final int SESSION_MS = 1_800_000;

    private final Sequence run;
    private final Dice dice;
    private final String topic;
    private final String group;
    private final String instance;
    private String member = "";
    private int generation = -1;
    private int newGroups;

    GroupCalls(Sequence run, String topic) {
        this.run = run;
        this.topic = topic;
        dice = run.dice;
        group = run.name("group");
        instance = dice.pick(null, null, "static");
    }

    void step() {
        dice.<Runnable>pick(
                        this::join,
                        this::join,
                        this::heartbeat,
                        this::leave,
                        this::commit,
                        this::commit,
                        this::commit,
                        this::fetchOffsets,
                        this::fetchOffsets,
                        this::describe,
                        this::delete,
                        this::configure,
                        this::joinWithNewProtocol)
                .run();
    }

    private void join() {
        byte[] subscription =
                Utils.toArray(
                        ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))));
        Call call =
                Call.of(
                        ApiKeys.JOIN_GROUP,
                        run.version(ApiKeys.JOIN_GROUP, instance == null ? 0 : 5, Short.MAX_VALUE),
                        """
                        groupId: ?, memberId: ?, groupInstanceId: null, sessionTimeoutMs: ?, rebalanceTimeoutMs: ?,
                        protocolType: ?, protocols: [{name: 'range', metadata: ?}], reason: null
                        """,
                        dice.mostly(group, ""),
                        dice.mostly(member, "stranger"),
                        dice.mostly(SESSION_MS, 1, Integer.MAX_VALUE),
                        SESSION_MS,
                        dice.mostly("consumer", ""),
                        subscription);
        call.body().put("groupInstanceId", instance);
        if (instance != null && dice.oneIn(3)) {
            // A static member has restarted.
            call.body().put("memberId", "");
        }
        JsonNode answer = run.call(call);
        if (Call.errors(answer).contains(Errors.MEMBER_ID_REQUIRED)) {
            call.body().set("memberId", answer.get("memberId"));
            answer = run.call(call);
        }
        if (Call.succeeded(answer)) {
            member = answer.get("memberId").asText();
            generation = answer.get("generationId").asInt();
            asMember(
                    ApiKeys.SYNC_GROUP,
                    "protocolType: 'consumer', protocolName: ?, assignments: [{memberId: ?, assignment: ?}]",
                    dice.mostly("range", "sticky"),
                    member,
                    dice.bytes(4));
        }
    }

    private void asMember(ApiKeys key, String fields, Object... values) {
        Call call = Call.of(key, run.version(key), fields, values);
        int asGeneration = dice.mostly(generation, -1, 99);
        call.body()
                .put("groupId", dice.mostly(group, run.name("other ü/..")))
                .put("memberId", dice.mostly(member, "stranger"))
                .put("generationId", asGeneration)
                .put("generationIdOrMemberEpoch", asGeneration)
                .put("groupInstanceId", instance);
        run.call(call);
    }

    private void heartbeat() {
        asMember(ApiKeys.HEARTBEAT, "");
    }

    private void leave() {
        String who = dice.mostly(member, "stranger");
        JsonNode answer =
                run.call(
                        ApiKeys.LEAVE_GROUP,
                        "groupId: ?, memberId: ?, members: [{memberId: ?, groupInstanceId: null, reason: null}]",
                        anyGroup(),
                        who,
                        who);
        if (Call.succeeded(answer)) {
            member = "";
            generation = -1;
        }
    }

    private String anyGroup() {
        return dice.mostly(group, "", run.name("other ü/.."));
    }

    private String anyTopic() {
        return dice.mostly(topic, "unknown", "a b");
    }

    private void commit() {
        asMember(
                ApiKeys.OFFSET_COMMIT,
                """
                retentionTimeMs: -1, topics: [{name: ?, partitions: [{partitionIndex: ?,
                  committedOffset: ?, committedLeaderEpoch: ?, committedMetadata: ?}]}]
                """,
                anyTopic(),
                dice.mostly(dice.below(2), -1, 9),
                dice.pick(0L, 5L, -1L, 1L << 40),
                dice.pick(-1, 0, 7),
                dice.mostly(dice.pick(null, "", "note"), "x".repeat(4096), "x".repeat(4097)));
    }

    void fetchOffsets() {
        int version = run.version(ApiKeys.OFFSET_FETCH);
        var topics =
                version > 1 && dice.oneIn(3)
                        ? null
                        : List.of(Call.object("name: ?, partitionIndexes: [0, 1, 9]", anyTopic()));
        run.call(
                Call.of(
                        ApiKeys.OFFSET_FETCH,
                        version,
                        """
                        groupId: ?, topics: ?, requireStable: ?,
                        groups: [{groupId: ?, memberId: null, memberEpoch: -1, topics: ?}]
                        """,
                        anyGroup(),
                        topics,
                        dice.oneIn(2),
                        anyGroup(),
                        topics));
    }

    private void describe() {
        run.call(
                ApiKeys.FIND_COORDINATOR,
                "keyType: ?, key: ?, coordinatorKeys: [?, 'second']",
                dice.below(2),
                anyGroup(),
                anyGroup());
        run.call(
                ApiKeys.DESCRIBE_GROUPS,
                "groups: [?], includeAuthorizedOperations: ?",
                anyGroup(),
                dice.oneIn(2));
        run.call(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                "groupIds: [?], includeAuthorizedOperations: false",
                anyGroup());
        run.call(
                Call.of(
                        ApiKeys.LIST_GROUPS,
                        run.version(ApiKeys.LIST_GROUPS),
                        "statesFilter: ?, typesFilter: ?",
                        dice.pick(List.of(), List.of("Stable"), List.of("empty", "odd")),
                        dice.pick(List.of(), List.of("Classic"))),
                run.own("groups", "groupId"));
    }

    private void configure() {
        String name = dice.pick("consumer.session.timeout.ms", "share.record.lock.duration.ms");
        run.change(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                """
                resources: [{resourceType: 32, resourceName: ?,
                  configs: [{name: ?, configOperation: ?, value: ?}]}], validateOnly: false
                """,
                group,
                dice.mostly(name, "odd"),
                dice.pick(0, 0, 1),
                dice.mostly("50000", "-1", "soon"));
        run.call(
                ApiKeys.DESCRIBE_CONFIGS,
                """
                resources: [{resourceType: 32, resourceName: ?, configurationKeys: [?]}],
                includeSynonyms: false, includeDocumentation: false
                """,
                group,
                name);
    }

    private void delete() {
        if (dice.oneIn(2)) {
            run.call(ApiKeys.DELETE_GROUPS, "groupsNames: [?]", anyGroup());
        } else {
            run.call(
                    ApiKeys.OFFSET_DELETE,
                    "groupId: ?, topics: [{name: ?, partitions: [{partitionIndex: ?}]}]",
                    anyGroup(),
                    anyTopic(),
                    dice.pick(0, 1, 9));
        }
    }

    /** Takes a new group each time, since only a group's first assignment waits for no timer. */
    private void joinWithNewProtocol() {
        String name = run.name("new-" + newGroups++);
        Call call =
                Call.of(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        run.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT),
                        """
                        groupId: ?, memberId: 'one', memberEpoch: ?, instanceId: null, rackId: null,
                        rebalanceTimeoutMs: ?, subscribedTopicNames: [?], subscribedTopicRegex: null,
                        serverAssignor: ?, topicPartitions: []
                        """,
                        name,
                        dice.mostly(0, 5),
                        SESSION_MS,
                        anyTopic(),
                        dice.pick(null, "range", "uniform", "odd"));
        run.call(call);
        run.call(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                "groupIds: [?], includeAuthorizedOperations: ?",
                name,
                dice.oneIn(2));
        call.body().put("memberEpoch", -1);
        run.call(call);
    }
}
