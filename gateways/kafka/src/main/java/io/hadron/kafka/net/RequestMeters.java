package io.hadron.kafka.net;

import io.hadron.server.metrics.BrokerMetrics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/** Counts requests by their key and by one error of their answer. Any thread. */
final class RequestMeters {
    private record Labels(ApiKeys key, Errors error) {}

    private final BrokerMetrics metrics;
    private final Map<Labels, LongAdder> counts = new ConcurrentHashMap<>();

    RequestMeters(BrokerMetrics metrics) {
        this.metrics = metrics;
        counter(ApiKeys.API_VERSIONS, Errors.NONE).add(0);
    }

    void count(ApiKeys key, @Nullable AbstractResponse response) {
        counter(key, response == null || isPlainSuccess(response) ? Errors.NONE : errorOf(response))
                .increment();
    }

    /** Spares the two frequent answers the library's table of all errors. */
    private static boolean isPlainSuccess(AbstractResponse response) {
        int codes = 0;
        if (response instanceof ProduceResponse produced) {
            for (var topic : produced.data().responses()) {
                for (var partition : topic.partitionResponses()) {
                    codes |= partition.errorCode();
                }
            }
        } else if (response instanceof FetchResponse fetched) {
            codes = fetched.data().errorCode();
            for (var topic : fetched.data().responses()) {
                for (var partition : topic.partitions()) {
                    codes |= partition.errorCode();
                }
            }
        } else {
            return false;
        }
        return codes == 0;
    }

    static Set<Errors> errorsIn(AbstractResponse response) {
        try {
            return response.errorCounts().keySet();
        } catch (IllegalStateException _) {
            // The library cannot count some answers that name a resource twice.
            return Set.of(Errors.INVALID_REQUEST);
        }
    }

    private static Errors errorOf(AbstractResponse response) {
        for (Errors error : errorsIn(response)) {
            if (error != Errors.NONE) {
                return error;
            }
        }
        return Errors.NONE;
    }

    private LongAdder counter(ApiKeys key, Errors error) {
        return counts.computeIfAbsent(new Labels(key, error), this::register);
    }

    private LongAdder register(Labels labels) {
        return metrics.adder(
                "hadron.kafka.requests",
                "Requests of Kafka's clients, by one error of the answer",
                "api",
                labels.key.name,
                "error",
                labels.error.name());
    }
}
