package io.hadron.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class VersionsTest {
    @AutoClose private final RawClient client = TestCluster.single().raw(1);

    static ApiVersionsRequestData request() {
        return new ApiVersionsRequestData()
                .setClientSoftwareName("test")
                .setClientSoftwareVersion("1");
    }

    @Test
    void eachVersionListsTheOfferedRequests() {
        for (int version = 0; version <= 4; version++) {
            ApiVersionsResponseData answer = client.call(request(), version);
            assertThat(answer.errorCode()).isZero();
            assertThat(answer.apiKeys().find(ApiKeys.SASL_HANDSHAKE.id).minVersion()).isZero();
            assertThat(answer.apiKeys().find(ApiKeys.CREATE_DELEGATION_TOKEN.id)).isNull();
        }
    }

    @Test
    void aNewerClientLearnsOurRangeAndGoesOn() {
        client.write(ByteBuffer.wrap(client.frame(request(), 0)).putShort(6, (short) 99).array());
        ApiVersionsResponse answer = client.receive();
        assertThat(answer.errorCounts()).containsOnlyKeys(Errors.UNSUPPORTED_VERSION);
        assertThat(answer.apiVersion(ApiKeys.API_VERSIONS.id).maxVersion())
                .isEqualTo(VersionAnswers.LATEST);
        assertThat(client.<ApiVersionsResponseData>call(request(), 4).errorCode()).isZero();
    }

    @Test
    void anInvalidSoftwareNameIsRefusedAndCounted() {
        ApiVersionsResponseData answer = client.call(request().setClientSoftwareName("a b"), 3);
        assertThat(answer.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(TestCluster.single().metrics(1))
                .contains(
                        "hadron_kafka_requests_total{api=\"ApiVersions\",error=\"INVALID_REQUEST\"}")
                .containsPattern("hadron_kafka_connections [1-9]");
    }
}
