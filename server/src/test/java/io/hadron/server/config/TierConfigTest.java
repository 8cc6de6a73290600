package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.DataSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TierConfigTest {
    private static ServerConfig parse(String tier) {
        return ConfigLoader.parse("node.yaml", "tier: {" + tier + "}");
    }

    private static void assertRefused(String tier, String message) {
        assertThatThrownBy(() -> parse(tier))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://bucket", "s3://my.bucket/a b/.c/", "/mnt/tier", " /mnt/tier "})
    void theCacheTakesMemoryOnlyWithAUrl(String url) {
        assertThat(parse("url: '" + url + "'").roomForArrivals().plus(DataSize.ofMib(64)))
                .isEqualTo(ServerConfig.defaults().roomForArrivals());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://",
                "s3:/bucket",
                "s3://bucket//a",
                "s3://bucket/../a",
                "s3://bucket/a?region=b",
                "s3://key:hidden@bucket",
                "s3://minio:9000/bucket",
                "https://host/bucket",
                "bucket/prefix",
                "~/tier"
            })
    void aMalformedUrlIsRefused(String url) {
        assertRefused("url: '" + url + "'", "tier.url must be s3://bucket/prefix");
    }

    @Test
    void theOtherSettingsMustFit() {
        assertRefused("endpoint: 'minio:9000'", "tier.endpoint must be a URL");
        assertRefused("endpoint: 'https://key:hidden@minio'", "tier.endpoint must be a URL");
        assertRefused("region: eu west", "tier.region must be");
        assertRefused("url: /bucket, region: eu-west-1", "tier.url is a directory");
        assertRefused("url: /tier, cache: 1GiB", "+ tier.cache +");
        assertRefused("rate: 0B", "tier.rate must be");
    }
}
