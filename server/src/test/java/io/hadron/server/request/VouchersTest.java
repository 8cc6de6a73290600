package io.hadron.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.wire.Hello;
import io.hadron.server.auth.Credentials;
import io.hadron.server.tls.Protection;
import java.util.List;
import org.junit.jupiter.api.Test;

class VouchersTest {
    @Test
    void onlyANodeOfTheClusterCanNameAnAddress() {
        String voucher = new Vouchers(List.of("old secret")).issue("192.0.2.1:5");
        Vouchers member = new Vouchers(List.of("new secret", "old secret"));
        assertThat(member.addressIn(voucher)).isEqualTo("192.0.2.1:5");
        assertThat(List.of("", "x y", voucher + "0", new Vouchers(List.of()).issue("a:1")))
                .map(member::addressIn)
                .containsOnlyNulls();
    }

    @Test
    void theNodeKeyGrantsNothingToARelayedCaller() {
        Hello.Builder hello = Hello.newBuilder();
        assertThat(Dispatcher.credentials(hello.build(), Protection.NODE).nodeKey()).isTrue();
        hello.setVoucher("even a false one").setToken(ByteString.copyFromUtf8(AccessTokens.ABSENT));
        assertThat(Dispatcher.credentials(hello.build(), Protection.NODE))
                .isEqualTo(Credentials.token(ByteString.EMPTY));
    }
}
