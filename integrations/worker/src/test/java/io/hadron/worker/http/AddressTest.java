package io.hadron.worker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {
    @ParameterizedTest
    @CsvSource({
        "http://a.test,'',a.test 80 /",
        "https://a.test/v1,'',a.test 443 /v1",
        "http://my_app:81/v1/,/x,my_app 81 /v1/x",
        "http://[::1]:9/v1?a=1,x?b=2,::1 9 /v1/x?a=1&b=2",
        "http://a.test,@b.test,a.test 80 /@b.test",
        "http://a.test/v1,é..x,a.test 80 /v1/%C3%A9..x"
    })
    void thePathLiesBelowTheEndpoint(String endpoint, String path, String expected) {
        Address address = Address.of(endpoint, path);
        assertThat(address.host() + " " + address.port() + " " + address.path() + address.query())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//b.test/x",
                "http://b.test",
                "..",
                "a/../../b",
                "%2e%2E/b",
                "..%2fb",
                "..%5cb",
                "..;/b",
                "%252e%252e/b",
                "a\r\nHost: b",
                "a#b"
            })
    void aPathCannotChangeTheHostOrLeaveTheEndpointsPath(String path) {
        assertThatThrownBy(() -> Address.of("http://a.test/v1", path))
                .hasMessageContaining("must stay below");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.test:80",
                "ftp://a.test",
                "http://user:word@a.test",
                "http://a.test:70000"
            })
    void otherEndpointsAreRefused(String endpoint) {
        assertThatThrownBy(() -> Address.of(endpoint, "")).hasMessageContaining("no URL for HTTP");
    }
}
