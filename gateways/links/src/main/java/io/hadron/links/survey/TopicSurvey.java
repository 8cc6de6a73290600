package io.hadron.links.survey;

import static io.hadron.links.survey.KafkaSurvey.await;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.fields.CopiedTopic;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StreamSpec;
import io.hadron.operations.link.KafkaTopics;
import io.hadron.proto.wire.LinkKafkaTopic;
import io.hadron.server.config.ServerConfig;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Describes topics as streams, with the configs in force. */
record TopicSurvey(KafkaSurvey survey, ServerConfig config, MetadataView view, boolean withStarts) {
    private static final String RIGHTS = "the link's user needs Read and DescribeConfigs on it";

    void add(List<String> topics) {
        topics.stream().gather(Gatherers.windowFixed(KafkaTopics.PAGE)).forEach(this::addPage);
    }

    private void addPage(List<String> topics) {
        var described =
                survey.admin
                        .describeTopics(
                                topics,
                                new DescribeTopicsOptions()
                                        .includeAuthorizedOperations(
                                                survey.clusterRights().isPresent()))
                        .topicNameValues();
        var configs =
                survey.admin
                        .describeConfigs(
                                topics.stream().distinct().map(TopicSurvey::resource).toList())
                        .values();
        StartSurvey starts = new StartSurvey();
        for (String name : topics) {
            LinkKafkaTopic.Builder row = survey.found.addTopicsBuilder().setName(name);
            try {
                TopicDescription topic = await(Objects.requireNonNull(described.get(name)));
                row.setPartitions(topic.partitions().size());
                String obstacle = obstacle(topic);
                if (obstacle.isEmpty()) {
                    CopiedTopic copy =
                            copy(topic, await(Objects.requireNonNull(configs.get(resource(name)))));
                    starts.add(
                            row.setYaml(KafkaTopics.document(name, copy)), copy.spec().retention());
                } else {
                    skip(name, obstacle);
                }
            } catch (AuthorizationException _) {
                // Guessed configs could delete the records of a compacted topic.
                skip(name, RIGHTS);
            } catch (UnknownTopicOrPartitionException _) {
                skip(name, "it has just been created or deleted");
            }
        }
        if (withStarts) {
            starts.fill(survey.admin);
        }
    }

    private static String obstacle(TopicDescription topic) {
        if (topic.isInternal() || KafkaTopics.INTERNAL.contains(topic.name())) {
            return "it belongs to Kafka's brokers";
        }
        if (topic.partitions().size() > StreamSpec.MAX_PARTITIONS) {
            return "a stream has at most " + StreamSpec.MAX_PARTITIONS + " partitions";
        }
        Set<AclOperation> rights = topic.authorizedOperations();
        return rights == null || rights.isEmpty() || rights.contains(AclOperation.READ)
                ? ""
                : RIGHTS;
    }

    private CopiedTopic copy(TopicDescription topic, Config configs) {
        Map<String, String> inForce = new TreeMap<>();
        Set<String> own = new TreeSet<>();
        for (ConfigEntry entry : configs.entries()) {
            if (entry.value() != null) {
                inForce.put(entry.name(), entry.value());
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                    own.add(entry.name());
                }
            }
        }
        // A partition that is being reassigned lists its old and its new replicas.
        int factor =
                topic.partitions().stream()
                        .mapToInt(each -> each.replicas().size())
                        .min()
                        .orElse(1);
        // While nodes are missing, the planner must reject the mirror, which would keep its few
        // replicas.
        int nodes =
                Math.max(
                        Placement.usable(view),
                        config.cluster().replicaMinimum().nodesNeeded(view));
        boolean hasTier =
                view.featureLevel() >= FeatureLevel.TIERING && TierUse.nodesWithout(view).isEmpty();
        CopiedTopic copy =
                CopiedTopic.of(inForce, own, factor, nodes, config.limits().recordBytes(), hasTier);
        for (CopiedTopic.Difference each : copy.differences()) {
            survey.omit("config", each.config() + "=" + each.value(), each.effect(), topic.name());
        }
        if (Uuid.ZERO_UUID.equals(topic.topicId())) {
            survey.omit(
                    "unchecked",
                    "topic ids",
                    "Kafka has them from 2.8 on. Without one, a topic that is created anew is noticed only by its records",
                    topic.name());
        }
        return copy;
    }

    private void skip(String topic, String why) {
        survey.omit("topic", topic, "not mirrored, since " + why);
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
