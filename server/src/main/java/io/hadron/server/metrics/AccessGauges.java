package io.hadron.server.metrics;

import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.AccessLimits;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The numbers of roles, issuers and credentials in the metadata. */
public final class AccessGauges {
    private AccessGauges() {}

    public static void register(BrokerMetrics metrics, Supplier<MetadataView> metadata) {
        Map<String, Function<AccessView, Collection<?>>> kinds =
                Map.of(
                        "role",
                        AccessView::roles,
                        "issuer",
                        AccessView::issuers,
                        "user",
                        AccessView::users,
                        "token",
                        AccessView::tokens,
                        "session",
                        AccessView::sessions);
        kinds.forEach((kind, objects) ->
                metrics.gauge(
                        "hadron.access.objects",
                        "Roles, issuers, users, tokens and sessions in the cluster",
                        "kind",
                        kind,
                        () -> objects.apply(metadata.get().access()).size()));
        metrics.gauge(
                "hadron.access.fill.ratio",
                "The used part of the room for tokens and sessions",
                () -> AccessLimits.fill(metadata.get()));
    }
}
