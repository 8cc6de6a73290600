package io.hadron.links.kafka;

import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A request that a link may send, and the versions that it knows. All of them only read. */
record SourceApi<R extends ApiMessage>(ApiKeys key, int oldest, int newest, Supplier<R> answer) {
    static final SourceApi<ApiVersionsResponseData> VERSIONS =
            new SourceApi<>(ApiKeys.API_VERSIONS, 0, 0, ApiVersionsResponseData::new);
    static final SourceApi<SaslHandshakeResponseData> SASL_HANDSHAKE =
            new SourceApi<>(ApiKeys.SASL_HANDSHAKE, 1, 1, SaslHandshakeResponseData::new);
    static final SourceApi<SaslAuthenticateResponseData> SASL_AUTHENTICATE =
            new SourceApi<>(ApiKeys.SASL_AUTHENTICATE, 0, 2, SaslAuthenticateResponseData::new);

    /** Older versions create the topics that they ask for. */
    static final SourceApi<MetadataResponseData> METADATA =
            new SourceApi<>(ApiKeys.METADATA, 4, 12, MetadataResponseData::new);

    static final SourceApi<DescribeConfigsResponseData> CONFIGS =
            new SourceApi<>(ApiKeys.DESCRIBE_CONFIGS, 1, 4, DescribeConfigsResponseData::new);
    static final SourceApi<ListOffsetsResponseData> OFFSETS =
            new SourceApi<>(ApiKeys.LIST_OFFSETS, 2, 7, ListOffsetsResponseData::new);

    /** Older versions need the rights of a broker. */
    static final SourceApi<OffsetForLeaderEpochResponseData> EPOCHS =
            new SourceApi<>(
                    ApiKeys.OFFSET_FOR_LEADER_EPOCH, 3, 4, OffsetForLeaderEpochResponseData::new);

    static final SourceApi<FetchResponseData> FETCH =
            new SourceApi<>(ApiKeys.FETCH, 5, 15, FetchResponseData::new);
    static final SourceApi<ListGroupsResponseData> GROUPS =
            new SourceApi<>(ApiKeys.LIST_GROUPS, 0, 5, ListGroupsResponseData::new);
    static final SourceApi<OffsetFetchResponseData> GROUP_OFFSETS =
            new SourceApi<>(ApiKeys.OFFSET_FETCH, 2, 9, OffsetFetchResponseData::new);

    /** Only for a group that has existed: otherwise it may create {@code __consumer_offsets}. */
    static final SourceApi<FindCoordinatorResponseData> COORDINATOR =
            new SourceApi<>(ApiKeys.FIND_COORDINATOR, 0, 3, FindCoordinatorResponseData::new);

    SourceApi<R> upTo(int version) {
        return new SourceApi<>(key, oldest, Math.min(newest, version), answer);
    }
}
