package io.hadron.kafkaplugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.ddl.KafkaAccounts;
import io.hadron.launch.LocalPorts;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Unusable;
import io.hadron.pluginfixtures.FakeContext;
import java.io.IOException;
import java.security.Provider;
import java.security.Security;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramSaslClientProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No test here opens a connection. */
class KafkaAccountTest {
    private final FakeContext context =
            new FakeContext("127.0.0.1:" + LocalPorts.free(), "topic", "t");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.jaas.config",
                "sasl.login.class",
                "sasl.mechanism",
                "sasl.oauthbearer.token.endpoint.url",
                "config.providers",
                "interceptor.classes",
                "bootstrap.servers",
                "ssl.truststore.location",
                "ssl.endpoint.identification.algorithm",
                "isolation.level",
                "acks"
            })
    void settingsComeFromAnAllowedList(String name) {
        context.config.put(name, "other");
        assertThat(new KafkaAccount(context).settings()).doesNotContainValue("other");
        context.account.put("config." + name, "other");
        assertThatThrownBy(() -> new KafkaAccount(context))
                .isInstanceOf(Unusable.class)
                .hasMessageContaining(name + " is not allowed");
    }

    @Test
    void tlsIsNeverDroppedInSilence() {
        context.secrets.putAll(Map.of("username", "u", "password", "p"));
        assertThat(new KafkaAccount(context).settings())
                .containsEntry("security.protocol", "SASL_SSL");
        context.account.compute("endpoint", (_, address) -> "SSL://" + address);
        assertThatThrownBy(() -> new KafkaAccount(context)).hasMessageContaining("HOST:PORT");
        context.account.put("config.security.protocol", "SASL_PLAINTEXT");
        context.secrets.put("ca", "c");
        assertThatThrownBy(() -> new KafkaAccount(context)).hasMessageContaining("ca has no use");
    }

    @Test
    void aMissingSecretIsRefusedAtOpen() {
        context.secrets.put("username", "u");
        assertThatThrownBy(() -> new KafkaSink(context))
                .isInstanceOf(Unusable.class)
                .hasMessageContaining("password");
    }

    @Test
    void failuresAreSortedByTheirCause() {
        Map.<Exception, Class<?>>of(
                        new NotEnoughReplicasException(""),
                        IOException.class,
                        new TimeoutException(""),
                        IOException.class,
                        new TimeoutException(new UnknownTopicOrPartitionException()),
                        Unusable.class,
                        new TopicAuthorizationException(""),
                        Unusable.class,
                        new InvalidRecordException(""),
                        Fatal.class)
                .forEach((cause, sort) ->
                        assertThat(KafkaFailures.ofWrite("t", new ExecutionException(cause)))
                                .isExactlyInstanceOf(sort));
    }

    @Test
    void eachErrorThatKafkaCallsRetriableIsRetriedAndNoAnswerBlamesTheCertificates() {
        for (Errors error : EnumSet.complementOf(EnumSet.of(Errors.NONE, Errors.INVALID_CONFIG))) {
            Exception sorted = KafkaFailures.ofRead("t", error.exception());
            assertThat(sorted).as(error.name()).hasMessageNotContaining("PEM");
            if (error.exception() instanceof RetriableException) {
                assertThat(sorted).as(error.name()).isInstanceOf(IOException.class);
            }
        }
        assertThat(KafkaFailures.ofWrite("t", Errors.UNSUPPORTED_COMPRESSION_TYPE.exception()))
                .isInstanceOf(Unusable.class);
        assertThat(KafkaFailures.ofRead("t", new ExecutionException(new UnsatisfiedLinkError())))
                .hasMessageContaining("noexec");
    }

    @Test
    void scramOfAnEarlierVersionIsReplaced() {
        ScramSaslClientProvider.initialize();
        String name = Security.getProviders("SaslClientFactory.SCRAM-SHA-512")[0].getName();
        Security.removeProvider(name);
        Security.addProvider(new Provider(name, "1", "of another class loader") {});
        context.secrets.putAll(Map.of("username", "u", "password", "p"));
        var _ = new KafkaAccount(context);
        assertThat(Security.getProvider(name)).isInstanceOf(ScramSaslClientProvider.class);
    }

    @Test
    void applyKnowsTheSameSettings() {
        context.account.put("config.acks", "0");
        assertThatThrownBy(() -> new KafkaAccount(context))
                .hasMessageEndingWith("only " + String.join(", ", KafkaAccounts.SETTINGS) + ".");
    }
}
