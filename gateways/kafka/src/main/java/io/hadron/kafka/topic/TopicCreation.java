package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.cluster.planner.ReplicaMinimum;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.fields.TopicLabels;
import io.hadron.core.fields.TopicMapping;
import io.hadron.core.fields.TopicTier;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Labels;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Right;
import io.hadron.server.config.ConfigException;
import io.hadron.server.config.ConfigProblem;
import io.hadron.server.config.ServerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** Answers CreateTopics, and creates the topics that a Metadata request names. Blocks. */
record TopicCreation(
        long largestRecord,
        StreamDefaults defaults,
        ReplicaMinimum minimum,
        Map<String, String> inherited) {
    /** Bounds the memory of an answer, which lists all configs of each topic. */
    static final int MAX_TOPICS = 10_000;

    /** Tools would read a stream of such a name as Kafka's own log. */
    private static final Set<String> RESERVED =
            Set.of(
                    "__cluster_metadata",
                    "__consumer_offsets",
                    "__transaction_state",
                    "__share_group_state");

    static TopicCreation of(ServerConfig config) {
        int own = config.kafka().defaultPartitions();
        return new TopicCreation(
                config.limits().recordBytes(),
                new StreamDefaults(
                        own == 1 ? config.cluster().defaultPartitions() : own,
                        config.cluster().defaultReplicas()),
                config.cluster().replicaMinimum(),
                checked(config.kafka().topicDefaults()));
    }

    private static Map<String, String> checked(Map<String, String> settings) {
        try {
            Map<String, String> configs = new TreeMap<>();
            settings.forEach(
                    (name, value) -> configs.put(name, TopicConfigs.KEYS.checked(name, value)));
            TopicConfigs.refuseUnsupported(configs);
            if (TopicTier.isOn(configs)) {
                throw new InvalidConfigurationException(
                        TopicTier.ENABLE
                                + " cannot be a default, since compacted topics cannot be tiered; set it on each topic");
            }
            return configs;
        } catch (InvalidConfigurationException e) {
            throw new ConfigException(
                    List.of(
                            new ConfigProblem(
                                    "kafka.topicDefaults", 0, String.valueOf(e.getMessage()))));
        }
    }

    /** Returns a new topic before its configs are applied. A count of -1 stands for its default. */
    TopicConfigs blank(MetadataView view, int partitions, int factor) {
        StreamSpec spec =
                TopicChanges.withPartitions(
                                StreamSpec.standard(),
                                partitions == -1 ? defaults.partitions() : partitions)
                        .withOffsets(
                                view.featureLevel() < FeatureLevel.FROM_KAFKA
                                        ? null
                                        : OffsetKind.DENSE);
        Labels labels = new Labels(new TopicLabels(Map.of(), inherited).labels());
        TopicMapping mapping = new TopicMapping(largestRecord, view.featureLevel());
        StreamSpec usual = defaults.withReplicas(view, spec);
        if (factor == -1 && usual.grows()) {
            return new TopicConfigs(usual, labels, mapping);
        }
        return new TopicConfigs(spec, labels, mapping)
                .withFactor(
                        factor == -1 ? defaults.replicasIn(view) : factor, Placement.usable(view));
    }

    void handle(Exchange<CreateTopicsRequest> exchange) throws InterruptedException {
        CreateTopicsRequestData request = exchange.request().data();
        if (request.topics().size() > MAX_TOPICS) {
            throw new PolicyViolationException("a request may create " + MAX_TOPICS + " topics");
        }
        Catalog catalog = new Catalog(exchange.door());
        Set<String> repeated = Refusals.repeated(request.topics(), CreatableTopic::name);
        Map<String, ObjectEdit> edits = new LinkedHashMap<>();
        for (CreatableTopic topic : request.topics()) {
            edits.put(
                    topic.name(),
                    edit(catalog, topic)
                            .invalidIf(repeated.contains(topic.name()), TopicChanges.NAMED_TWICE));
        }
        ObjectEdit.run(exchange.door(), edits.values(), request.validateOnly());
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        edits.forEach((name, edit) ->
                response.topics()
                        .add(result(catalog.view(), request.topics().find(name), edit.error())));
        exchange.answer(new CreateTopicsResponse(response));
    }

    ObjectEdit withDefaults(Catalog catalog, String name) throws InterruptedException {
        return edit(
                catalog,
                new CreatableTopic()
                        .setName(name)
                        .setNumPartitions(-1)
                        .setReplicationFactor((short) -1));
    }

    /** Returns false if no automatic creation can succeed. */
    static boolean isPossible(MetadataView view, String topic) {
        QualifiedName name = KafkaNames.stream(topic);
        return name != null
                && view.namespace(name.namespace()) != null
                && !RESERVED.contains(topic);
    }

    private ObjectEdit edit(Catalog catalog, CreatableTopic topic) throws InterruptedException {
        ObjectEdit.Rule rule =
                view -> {
                    QualifiedName name = freeName(view, topic.name());
                    TopicConfigs wanted = wanted(view, topic);
                    requireNodes(view, topic);
                    return ObjectEdit.put(wanted.document(name));
                };
        return ObjectEdit.ofTopic(Errors.INVALID_CONFIG, rule)
                .needing(
                        catalog,
                        AdminOperations.APPLY.name(),
                        Topics.needs(Right.MANAGE, topic.name()));
    }

    /**
     * Uses the error of all temporary {@link Refusals}, which Kafka's clients know as retriable.
     */
    private void requireNodes(MetadataView view, CreatableTopic topic) {
        if (topic.replicationFactor() == -1 && topic.assignments().isEmpty()) {
            minimum.refusal(view)
                    .ifPresent(reason -> {
                        throw Errors.REQUEST_TIMED_OUT.exception(
                                reason + ". " + ReplicaMinimum.ADVICE);
                    });
        }
    }

    private static QualifiedName freeName(MetadataView view, String topic) {
        QualifiedName name = KafkaNames.stream(topic);
        if (name == null) {
            throw Topics.invalid(topic);
        }
        if (view.stream(name) != null) {
            throw new TopicExistsException("topic " + topic + " already exists");
        }
        if (RESERVED.contains(topic)) {
            throw new InvalidRequestException("the name " + topic + " is reserved");
        }
        return name;
    }

    private TopicConfigs wanted(MetadataView view, CreatableTopic topic) {
        Map<String, String> configs = new TreeMap<>();
        topic.configs()
                .forEach(config ->
                        configs.put(
                                config.name(),
                                TopicConfigs.KEYS.checked(config.name(), config.value())));
        TopicConfigs blank =
                topic.assignments().isEmpty()
                        ? blank(view, topic.numPartitions(), topic.replicationFactor())
                        : blank(view, topic.assignments().size(), Assignments.factor(topic));
        return blank.with(configs);
    }

    private CreatableTopicResult result(MetadataView view, CreatableTopic topic, ApiError error) {
        CreatableTopicResult result =
                new CreatableTopicResult()
                        .setName(topic.name())
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message());
        if (error.isFailure()) {
            return result;
        }
        StreamInfo stream = Topics.find(view, topic.name());
        TopicConfigs configs =
                stream == null ? wanted(view, topic) : TopicConfigs.of(view, stream, largestRecord);
        Map<String, String> explicit = configs.explicit();
        Map<String, String> all = configs.defaults();
        Map<String, String> ofBroker = configs.inherited();
        all.putAll(ofBroker);
        all.putAll(explicit);
        all.forEach((name, value) -> {
            ConfigSource source =
                    explicit.containsKey(name)
                            ? ConfigSource.TOPIC_CONFIG
                            : ofBroker.containsKey(name)
                                    ? ConfigSource.STATIC_BROKER_CONFIG
                                    : ConfigSource.DEFAULT_CONFIG;
            result.configs()
                    .add(
                            new CreatableTopicConfigs()
                                    .setName(name)
                                    .setValue(value)
                                    .setConfigSource(source.id()));
        });
        return result.setTopicId(stream == null ? Uuid.ZERO_UUID : Topics.id(view, stream))
                .setNumPartitions(configs.spec().partitions())
                .setReplicationFactor((short) configs.factor());
    }
}
