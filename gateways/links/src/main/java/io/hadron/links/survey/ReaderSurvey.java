package io.hadron.links.survey;

import static io.hadron.links.survey.KafkaSurvey.await;

import io.hadron.proto.wire.LinkKafkaGroup;
import io.hadron.proto.wire.LinkKafkaReading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Finds the groups that read some topics, with their members and offsets. */
record ReaderSurvey(KafkaSurvey survey, Set<String> topics) {
    private static final int PAGE = 200;

    /**
     * @param settled whether the members read no other topics than the assigned ones
     */
    private record Members(int count, Set<String> assigned, boolean settled) {}

    void add() {
        List<String> consumers = new ArrayList<>();
        List<String> jobs = new ArrayList<>();
        for (GroupListing group : await(survey.admin.listGroups().all())) {
            GroupType type = group.type().orElse(GroupType.CLASSIC);
            if (type == GroupType.SHARE) {
                addShareGroup(group.groupId());
            } else if (type == GroupType.STREAMS) {
                jobs.add(group.groupId());
            } else if (type == GroupType.UNKNOWN) {
                survey.omit("group", group.groupId(), "its kind is unknown here");
            } else if (group.protocol().isEmpty() || group.protocol().equals("consumer")) {
                // Other protocols, as of Connect's workers, only elect a leader.
                consumers.add(group.groupId());
            }
        }
        pages(consumers)
                .forEach(page ->
                        addPage(
                                page,
                                survey.admin.describeConsumerGroups(page).describedGroups(),
                                ReaderSurvey::members));
        for (List<String> page : pages(jobs)) {
            addPage(
                            page,
                            survey.admin.describeStreamsGroups(page).describedGroups(),
                            job -> new Members(job.members().size(), Set.of(), false))
                    .forEach(id ->
                            survey.omit(
                                    "group",
                                    id,
                                    "group.protocol=streams is not offered: start the job with group.protocol=classic"));
        }
        NavigableSet<String> all = new TreeSet<>(consumers);
        all.addAll(jobs);
        addLongerIds(all);
        checkSight();
    }

    /**
     * The topics of a job {@code app-v2} look like those of {@code app}. So the answer names such a
     * group too, without readings.
     */
    private void addLongerIds(NavigableSet<String> all) {
        List<String> readers =
                survey.found.getGroupsList().stream().map(LinkKafkaGroup::getId).toList();
        Set<String> longer = new TreeSet<>();
        readers.forEach(id -> longer.addAll(all.subSet(id + "-", id + ".")));
        readers.forEach(longer::remove);
        longer.forEach(id -> survey.found.addGroups(LinkKafkaGroup.newBuilder().setId(id)));
    }

    private static List<List<String>> pages(List<String> ids) {
        return ids.stream().sorted().gather(Gatherers.windowFixed(PAGE)).toList();
    }

    /** Returns the ids of those groups that read one of the topics. */
    private <T> List<String> addPage(
            List<String> ids, Map<String, KafkaFuture<T>> described, Function<T, Members> members) {
        var offsets =
                survey.admin.listConsumerGroupOffsets(
                        ids.stream()
                                .collect(
                                        Collectors.toMap(
                                                id -> id,
                                                _ -> new ListConsumerGroupOffsetsSpec())));
        List<String> added = new ArrayList<>();
        for (String id : ids) {
            try {
                Members present = members.apply(await(Objects.requireNonNull(described.get(id))));
                if (addGroup(id, present, await(offsets.partitionsToOffsetAndMetadata(id)))) {
                    added.add(id);
                }
            } catch (GroupIdNotFoundException _) {
                // The group was deleted after the listing, and has nothing to copy.
            } catch (KafkaException e) {
                survey.found.setGroupsProblem(
                        "the group " + id + " cannot be read: " + e.getMessage());
            }
        }
        return added;
    }

    private static Members members(ConsumerGroupDescription group) {
        return new Members(
                group.members().size(),
                group.members().stream()
                        .flatMap(member -> member.assignment().topicPartitions().stream())
                        .map(TopicPartition::topic)
                        .collect(Collectors.toSet()),
                group.groupState() == GroupState.STABLE);
    }

    private boolean addGroup(
            String id, Members members, Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<String, LinkKafkaReading.Builder> reads = new TreeMap<>();
        Function<String, LinkKafkaReading.Builder> reading =
                topic ->
                        LinkKafkaReading.newBuilder()
                                .setTopic(topic)
                                .setAssigned(
                                        members.assigned.contains(topic)
                                                || (members.count > 0 && !members.settled));
        members.assigned.forEach(topic -> reads.put(topic, reading.apply(topic)));
        offsets.forEach((place, offset) -> {
            if (offset != null) {
                reads.computeIfAbsent(place.topic(), reading)
                        .putOffsets(place.partition(), offset.offset());
            }
        });
        if (Collections.disjoint(topics, reads.keySet())) {
            return false;
        }
        var group = survey.found.addGroupsBuilder().setId(id).setMembers(members.count);
        reads.values().forEach(group::addReads);
        return true;
    }

    private void addShareGroup(String id) {
        String reason =
                "the progress of a share group is not copied: let it finish at the source, and start it here before the producers";
        try {
            await(
                            survey.admin
                                    .listShareGroupOffsets(
                                            Map.of(id, new ListShareGroupOffsetsSpec()))
                                    .partitionsToOffsetInfo(id))
                    .keySet()
                    .stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .filter(topics::contains)
                    .forEach(topic -> survey.omit("group", id, reason, topic));
        } catch (KafkaException _) {
            // It may read any of the topics.
            survey.omit("group", id, reason);
        }
    }

    /** Kafka leaves the other groups out of its list, without an error. */
    private void checkSight() {
        if (!survey.clusterRights().orElse(Set.of()).contains(AclOperation.DESCRIBE)) {
            survey.omit(
                    "unchecked",
                    "groups",
                    "the link's user sees all of them only with Describe on the cluster, which Kafka does not confirm");
        }
    }
}
