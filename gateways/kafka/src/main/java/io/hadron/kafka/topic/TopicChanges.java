package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.text.Plural;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.jspecify.annotations.Nullable;

/** Answers CreatePartitions and DeleteTopics. Blocks. */
final class TopicChanges {
    static final String NAMED_TWICE = "the request names the topic twice";

    private TopicChanges() {}

    static void createPartitions(Exchange<CreatePartitionsRequest> exchange)
            throws InterruptedException {
        CreatePartitionsRequestData request = exchange.request().data();
        Catalog catalog = new Catalog(exchange.door());
        Set<String> repeated = Refusals.repeated(request.topics(), CreatePartitionsTopic::name);
        Map<String, ObjectEdit> edits = new LinkedHashMap<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            edits.put(
                    topic.name(),
                    ObjectEdit.ofTopic(Errors.POLICY_VIOLATION, view -> grown(view, topic))
                            .invalidIf(repeated.contains(topic.name()), NAMED_TWICE)
                            .needing(
                                    catalog,
                                    AdminOperations.APPLY.name(),
                                    Topics.needs(Right.MANAGE, topic.name())));
        }
        ObjectEdit.run(exchange.door(), edits.values(), request.validateOnly());
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        edits.forEach((name, edit) ->
                response.results()
                        .add(
                                new CreatePartitionsTopicResult()
                                        .setName(name)
                                        .setErrorCode(edit.error().error().code())
                                        .setErrorMessage(edit.error().message())));
        exchange.answer(new CreatePartitionsResponse(response));
    }

    private static ChangeSet grown(MetadataView view, CreatePartitionsTopic topic) {
        StreamInfo stream = Topics.existing(view, topic.name());
        int present = stream.spec().partitions();
        if (topic.count() <= present) {
            throw new InvalidPartitionsException(
                    topic.name()
                            + " already has "
                            + Plural.of(present, "partition")
                            + ", and their number can only grow");
        }
        // Some clients send an empty list for "no assignment".
        if (topic.assignments() != null && !topic.assignments().isEmpty()) {
            int factor =
                    Assignments.factor(
                            topic.assignments().stream()
                                    .map(CreatePartitionsAssignment::brokerIds)
                                    .toList());
            if (topic.assignments().size() != topic.count() - present
                    || factor != Topics.factor(stream)) {
                throw new InvalidReplicaAssignmentException(
                        "the assignments do not match the new partitions, or the replication factor");
            }
        }
        var grown =
                new DesiredObject(
                        stream.name(),
                        stream.meta().labels(),
                        withPartitions(stream.spec(), topic.count()),
                        Origin.NONE);
        // A user of Kafka does not expect that a pipeline may repeat its work.
        return view.pipelinesOf(stream.id()).isEmpty()
                ? ObjectEdit.put(grown)
                : ChangeSet.apply("", List.of(grown), ChangeSet.Options.NONE);
    }

    static StreamSpec withPartitions(StreamSpec spec, int count) {
        if (count < 1 || count > StreamSpec.MAX_PARTITIONS) {
            throw new InvalidPartitionsException(
                    "a topic has 1 to " + StreamSpec.MAX_PARTITIONS + " partitions");
        }
        return spec.withPartitions(count);
    }

    static void delete(Exchange<DeleteTopicsRequest> exchange) throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        catalog.catchUpOnce();
        MetadataView view = catalog.view();
        List<DeleteTopicState> topics = exchange.request().topics();
        if (topics.size() > TopicCreation.MAX_TOPICS) {
            // Even a refusal lists each topic, and those without a name share one slot of a hash
            // table.
            exchange.closeConnection(
                    "a request may delete " + TopicCreation.MAX_TOPICS + " topics");
            return;
        }
        Set<Object> repeated = Refusals.repeated(topics, topic -> identity(view, topic));
        Map<DeleteTopicState, ObjectEdit> edits = new LinkedHashMap<>();
        for (DeleteTopicState topic : topics) {
            StreamInfo stream = find(view, topic);
            String name = stream == null ? topic.name() : Topics.name(stream);
            ObjectEdit edit =
                    ObjectEdit.ofTopic(Errors.POLICY_VIOLATION, now -> deletion(now, topic))
                            .invalidIf(
                                    (topic.name() == null)
                                            == topic.topicId().equals(Uuid.ZERO_UUID),
                                    "name a topic either by its name or by its id")
                            .needing(
                                    catalog,
                                    AdminOperations.DELETE.name(),
                                    name == null
                                            ? Needs.EVERY_CALLER
                                            : Topics.needs(Right.MANAGE, name));
            edits.put(
                    topic,
                    edit.invalidIf(repeated.contains(identity(view, topic)), NAMED_TWICE)
                            .keepingConfigs(
                                    exchange.door(),
                                    catalog,
                                    stream == null ? List.of() : view.groupsOf(stream.id())));
        }
        ObjectEdit.run(exchange.door(), edits.values(), false);
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        edits.forEach((topic, edit) -> response.responses().add(result(view, topic, edit.error())));
        exchange.answer(new DeleteTopicsResponse(response));
    }

    private static DeletableTopicResult result(
            MetadataView before, DeleteTopicState topic, ApiError error) {
        StreamInfo stream = find(before, topic);
        if (stream != null && error.isSuccess()) {
            return new DeletableTopicResult()
                    .setName(Topics.name(stream))
                    .setTopicId(Topics.id(before, stream));
        }
        // The message of a refusal would show the name behind an id.
        boolean hidden = topic.name() == null && error.is(Errors.TOPIC_AUTHORIZATION_FAILED);
        return new DeletableTopicResult()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(error.error().code())
                .setErrorMessage(hidden ? null : error.message());
    }

    private static ChangeSet deletion(MetadataView view, DeleteTopicState topic) {
        StreamInfo stream = find(view, topic);
        if (stream == null) {
            throw (topic.name() == null
                            ? Errors.UNKNOWN_TOPIC_ID
                            : Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    .exception();
        }
        // A group cannot outlive its stream. Native groups keep protecting theirs.
        Stream<ObjectRef> shareGroups =
                view.groupsOf(stream.id()).stream()
                        .filter(GroupConfigs::isShareGroup)
                        .map(GroupInfo::ref);
        return ObjectEdit.delete(Stream.concat(Stream.of(stream.ref()), shareGroups).toList());
    }

    private static Object identity(MetadataView view, DeleteTopicState topic) {
        StreamInfo stream = find(view, topic);
        return stream == null ? topic : stream.id();
    }

    private static @Nullable StreamInfo find(MetadataView view, DeleteTopicState topic) {
        return topic.name() == null
                ? Topics.find(view, topic.topicId())
                : Topics.find(view, topic.name());
    }
}
