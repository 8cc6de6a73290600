package io.hadron.links.kafka;

import io.hadron.core.mirror.CopyState;
import io.hadron.links.kafka.KafkaLayout.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Finds a cluster, its topics and their ends. Thread-safe; blocks. */
public final class KafkaLookup {
    private static final int WITNESSES = 2;
    private static final long WITNESS_MS = 1_500;
    private static final long CONFIGS_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Known(Uuid topic, long readNanos, TopicRules rules) {}

    private final BrokerLines lines;
    private final Map<String, Known> rules = new ConcurrentHashMap<>();

    /** The address that has answered last comes first. */
    private volatile List<BrokerAddress> addresses;

    public KafkaLookup(BrokerLines lines) {
        this.lines = lines;
        this.addresses = lines.seeds;
    }

    /**
     * Reads the metadata of up to three brokers.
     *
     * @param expected tests a cluster's id. Another cluster counts only if no address leads to an
     *     expected one
     */
    public KafkaLayout layout(Collection<String> topics, Predicate<String> expected) {
        KafkaProblem failure = null;
        KafkaLayout foreign = null;
        for (BrokerAddress address : addresses) {
            try {
                KafkaLayout found = lines.with(address, line -> KafkaLayout.read(line, topics));
                if (expected.test(found.clusterId())) {
                    addresses =
                            Stream.of(List.of(address), lines.seeds, found.brokers())
                                    .flatMap(List::stream)
                                    .distinct()
                                    .toList();
                    return witnessed(found, address, topics);
                }
                foreign = found;
            } catch (KafkaProblem e) {
                failure = failure == null || e.state() == CopyState.REFUSED ? e : failure;
            }
        }
        if (foreign == null) {
            throw Objects.requireNonNull(failure);
        }
        return foreign;
    }

    private KafkaLayout witnessed(
            KafkaLayout first, BrokerAddress asked, Collection<String> topics) {
        List<CompletableFuture<KafkaLayout>> answers =
                first.brokers().stream()
                        .filter(broker -> !broker.equals(asked))
                        .limit(WITNESSES)
                        .map(broker ->
                                lines.ask(broker, line -> KafkaLayout.read(line, topics))
                                        .orTimeout(WITNESS_MS, TimeUnit.MILLISECONDS))
                        .toList();
        KafkaLayout all = first;
        for (CompletableFuture<KafkaLayout> answer : answers) {
            all = all.merged(answer.exceptionally(_ -> null).join());
        }
        return all;
    }

    /** Returns the rules of the existing topics, except those whose configs Kafka does not show. */
    public Map<String, TopicRules> rules(KafkaLayout layout) {
        long now = System.nanoTime();
        rules.entrySet()
                .removeIf(each -> !layout.topic(each.getKey()).id().equals(each.getValue().topic));
        var request = new DescribeConfigsRequestData();
        layout.topics()
                .forEach((name, topic) -> {
                    Known known = rules.get(name);
                    if (!topic.partitions().isEmpty()
                            && (known == null || now - known.readNanos > CONFIGS_NANOS)) {
                        request.resources()
                                .add(
                                        new DescribeConfigsResource()
                                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                                .setResourceName(name)
                                                .setConfigurationKeys(TopicRules.KEYS));
                    }
                });
        if (!request.resources().isEmpty()) {
            for (DescribeConfigsResult result :
                    lines.with(
                                    addresses.getFirst(),
                                    line -> line.call(SourceApi.CONFIGS, _ -> request))
                            .results()) {
                if (result.errorCode() == 0) {
                    Map<String, String> configs = new HashMap<>();
                    result.configs().stream()
                            .filter(each -> each.value() != null)
                            .forEach(each -> configs.put(each.name(), each.value()));
                    rules.put(
                            result.resourceName(),
                            new Known(
                                    layout.topic(result.resourceName()).id(),
                                    now,
                                    TopicRules.of(configs)));
                }
            }
        }
        return rules.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().rules));
    }

    /** Reads the high watermarks, in the given order; -1 = the partition's leader gave none. */
    public List<Long> ends(List<Partition> partitions) {
        Map<TopicPartition, Long> ends = bounds(partitions, ListOffsetsRequest.LATEST_TIMESTAMP);
        return partitions.stream().map(each -> ends.getOrDefault(each.key(), -1L)).toList();
    }

    /** Reads starts or ends. An unknown one is absent, or -1. */
    Map<TopicPartition, Long> bounds(List<Partition> partitions, long which) {
        Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        partitions.stream()
                .filter(each -> each.leader() != null)
                .collect(Collectors.groupingBy(each -> Objects.requireNonNull(each.leader())))
                .forEach((leader, led) ->
                        calls.add(
                                lines.ask(leader, line -> LogQuestions.offsets(line, led, which))
                                        .thenAccept(found ->
                                                found.forEach((key, end) ->
                                                        ends.put(
                                                                key,
                                                                end.errorCode() == 0
                                                                        ? end.offset()
                                                                        : -1)))));
        calls.forEach(call -> call.exceptionally(_ -> null).join());
        return ends;
    }
}
