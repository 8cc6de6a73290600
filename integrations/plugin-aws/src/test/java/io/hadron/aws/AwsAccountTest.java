package io.hadron.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Unusable;
import io.hadron.pluginfixtures.FakeContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsAccountTest {
    @AutoClose private final ScriptedService service = new ScriptedService();
    @AutoClose private final ScriptedService other = new ScriptedService();
    private final FakeContext context = Emulators.context(service.url(), "bucket", "books");
    private final List<Message> batch = FakeContext.messages(Event.record("k", "v"));

    @Test
    void keysAreReadForEachCallAndNoChecksumIsSent() throws Exception {
        try (Sink sink = new S3Sink(context)) {
            for (String key : List.of("old", "new")) {
                context.secrets.putAll(Map.of("accessKey", key, "sessionToken", key));
                service.answer(200, "");
                sink.write(batch, context);
                var request = service.requests.getLast();
                assertThat(request.headers().getFirst("Authorization"))
                        .contains("Credential=" + key + "/");
                assertThat(request.headers().getFirst("X-Amz-Security-Token")).isEqualTo(key);
                assertThat(request.headers().keySet())
                        .noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding).*"));
                assertThat(request.path()).startsWith("/books/");
                assertThat(request.body()).isEqualTo("v\n");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "503,SlowDown,IOException",
        "500,InternalError,IOException",
        "400,KMS.ThrottlingException,IOException",
        "403,SignatureDoesNotMatch,IOException",
        "400,Unheard,IOException",
        "403,AccessDenied,Unusable",
        "404,NoSuchBucket,Unusable",
        "301,PermanentRedirect,Unusable",
        "400,KMS.DisabledException,Unusable",
        "400,EntityTooLarge,Fatal"
    })
    void aFailureIsSortedAfterOneCallWithOnePermit(int status, String code, String sort) {
        service.answer(status, "<Error><Code>" + code + "</Code></Error>");
        try (Sink sink = new S3Sink(context)) {
            assertThatThrownBy(() -> sink.write(batch, context))
                    .hasMessageContaining(code)
                    .extracting(e -> e.getClass().getSimpleName())
                    .isEqualTo(sort);
        }
        assertThat(service.requests).hasSize(1).hasSize(context.permits);
    }

    @Test
    void aMissingKeyOrAnUnusedSecretIsRefusedAtOpen() {
        context.secrets.remove("secretKey");
        assertThatThrownBy(() -> new S3Store(context))
                .isInstanceOf(Unusable.class)
                .hasMessageContaining("secretKey");
        context.secrets.put("token", "dummy");
        assertThatThrownBy(() -> new S3Store(context))
                .hasMessageContaining("token would be ignored");
    }

    @Test
    void namesThatCouldChooseAHostAreRefusedAtOpen() {
        for (String name :
                List.of(other.url() + "/123456789012/q", "arn:aws:s3:::books", "a/../b")) {
            context.config.putAll(Map.of("bucket", name, "queue", name, "stream", name));
            for (SourceFactory factory :
                    List.of(
                            new S3SourceFactory(),
                            new SqsSourceFactory(),
                            new KinesisSourceFactory())) {
                assertThatThrownBy(() -> factory.open(context))
                        .isInstanceOf(Unusable.class)
                        .hasMessageStartingWith("config.");
            }
        }
        context.config.put("bucket", "books--op-s3");
        assertThatThrownBy(() -> new S3Store(context)).hasMessageStartingWith("config.bucket");
        context.config.putAll(Map.of("bucket", "books", "path", "../other"));
        assertThatThrownBy(() -> new S3Store(context)).hasMessageStartingWith("config.path");
    }

    @Test
    void neitherAQueueUrlNorARedirectLeadsElsewhere() {
        context.config.put("queue", "123456789012/q");
        service.answer(200, "{'QueueUrl':'" + other.url() + "/q'}");
        service.answers.add(exchange -> {
            exchange.getResponseHeaders().add("Location", other.url());
            exchange.sendResponseHeaders(307, -1);
        });
        try (Source source = new SqsSource(context)) {
            assertThatThrownBy(() -> context.drain(source)).isInstanceOf(IOException.class);
        }
        assertThat(service.requests).hasSize(2);
        assertThat(other.requests).isEmpty();
    }
}
