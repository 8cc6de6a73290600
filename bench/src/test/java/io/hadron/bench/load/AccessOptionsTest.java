package io.hadron.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientOptions;
import io.hadron.client.TlsOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class AccessOptionsTest {
    @Test
    void theOptionsReachTheClientAndNeedTls() {
        AccessOptions access =
                CommandLine.populateCommand(
                        new AccessOptions(),
                        "--token=t",
                        "--ca=a",
                        "--client-cert=c",
                        "--client-key=k");
        ClientOptions options = access.builder("hadron+tls://localhost").options();
        assertThat(options.token()).isEqualTo("t");
        assertThat(options.tls())
                .isEqualTo(
                        TlsOptions.defaults()
                                .withAuthorities(Path.of("a"))
                                .withCertificate(Path.of("c"), Path.of("k")));
        assertThatThrownBy(() -> access.builder("hadron://localhost"))
                .hasMessageContaining("hadron+tls://");
    }
}
