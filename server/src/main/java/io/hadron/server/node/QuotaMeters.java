package io.hadron.server.node;

import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.quota.Quotas;

/** The metrics of quotas. Callers are no labels, since their number has no useful bound. */
final class QuotaMeters {
    private QuotaMeters() {}

    static void register(BrokerMetrics metrics, Quotas quotas) {
        metrics.gauge("hadron.quota.callers", "Callers with a quota on this node", quotas::callers);
        metrics.gauge(
                "hadron.quota.callers.slowed",
                "Callers that are above a quota now",
                quotas::callersInDebt);
        metrics.counter(
                "hadron.quota.publish.delays", "Waits for a publish quota", quotas::publishDelays);
        metrics.counter(
                "hadron.quota.consume.delays", "Waits for a consume quota", quotas::consumeDelays);
        metrics.counter(
                "hadron.quota.connections.excess",
                "New connections above their caller's quota",
                quotas::excessConnections);
    }
}
