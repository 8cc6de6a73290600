package io.hadron.kafka.net;

import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.Handler;
import io.hadron.kafka.api.Route;
import io.hadron.kafka.api.Routes;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** Answers ApiVersions from the routes. */
record VersionAnswers(Routes routes) implements Handler<ApiVersionsRequest> {
    static final short LATEST = 4;

    /** Clients adopt features only from a higher epoch: raise it when a feature changes. */
    private static final long FEATURES_EPOCH = 2;

    @Override
    public void handle(Exchange<ApiVersionsRequest> exchange) {
        if (exchange.request().hasUnsupportedRequestVersion()) {
            exchange.answer(new ApiVersionsResponse(ownRange()));
        } else if (!exchange.request().isValid()) {
            exchange.fail(Errors.INVALID_REQUEST);
        } else {
            exchange.answer(new ApiVersionsResponse(describe()));
        }
    }

    /** The library's refusal names its own newest version, which clients would try for ever. */
    private static ApiVersionsResponseData ownRange() {
        var data = new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        data.apiKeys()
                .add(new ApiVersion().setApiKey(ApiKeys.API_VERSIONS.id).setMaxVersion(LATEST));
        return data;
    }

    private ApiVersionsResponseData describe() {
        var data = new ApiVersionsResponseData().setFinalizedFeaturesEpoch(FEATURES_EPOCH);
        for (Route<?> route : routes.all()) {
            // Without Produce v0 in the list, librdkafka does not compress.
            short oldest = route.key() == ApiKeys.PRODUCE ? 0 : route.oldest();
            data.apiKeys()
                    .add(
                            new ApiVersion()
                                    .setApiKey(route.key().id)
                                    .setMinVersion(oldest)
                                    .setMaxVersion(route.latest()));
        }
        routes.features()
                .forEach((name, level) -> {
                    data.supportedFeatures()
                            .add(
                                    new SupportedFeatureKey()
                                            .setName(name)
                                            .setMinVersion(level)
                                            .setMaxVersion(level));
                    data.finalizedFeatures()
                            .add(
                                    new FinalizedFeatureKey()
                                            .setName(name)
                                            .setMinVersionLevel(level)
                                            .setMaxVersionLevel(level));
                });
        return data;
    }
}
