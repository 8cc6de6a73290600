package io.hadron.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every source of keys, each with an endpoint on loopback. */
@Tag("slow")
class AwsKeySourceTest {
    private static final String ROLE = "arn:aws:iam::000000000000:role/backup";
    private static final String KEYS =
            "aws_access_key_id = written\naws_secret_access_key = dummy\n";

    @TempDir Path home;
    private FakeAws aws;
    private Map<String, String> environment;
    private Map<String, String> properties;

    @BeforeEach
    void start() throws IOException {
        aws = new FakeAws();
        environment = aws.environment(home);
        Files.createDirectory(home.resolve(".aws"));
        // Two of the SDK's providers read the variables of the process, over which these win.
        properties =
                Map.of(
                        "aws.containerServiceEndpoint",
                        aws.url,
                        "aws.containerCredentialsPath",
                        "/container",
                        "aws.containerCredentialsFullUri",
                        aws.url + "/container",
                        "aws.containerAuthorizationToken",
                        "dummy",
                        "aws.ec2MetadataServiceEndpoint",
                        aws.url,
                        "aws.disableEc2Metadata",
                        "false",
                        "aws.ec2MetadataServiceTimeout",
                        "60",
                        "aws.configFile",
                        "/dev/null",
                        "aws.sharedCredentialsFile",
                        "/dev/null");
        properties.forEach(System::setProperty);
    }

    @AfterEach
    void stop() {
        properties.keySet().forEach(System::clearProperty);
        aws.close();
    }

    private S3ObjectStore open() throws IOException {
        return FakeAws.store(environment, Duration.ZERO, _ -> {});
    }

    private void config(String text) throws IOException {
        Files.writeString(home.resolve(".aws/config"), text);
    }

    private String signer(S3ObjectStore store) throws IOException {
        store.list();
        return aws.signers.getLast();
    }

    private String signer() throws IOException {
        try (S3ObjectStore store = open()) {
            return signer(store);
        }
    }

    private void assertCachedAndRenewed(String... request) throws IOException {
        try (S3ObjectStore store = open()) {
            String first = signer(store);
            assertThat(signer(store)).startsWith("issued").isEqualTo(first);
            aws.expired.add(first);
            assertThat(signer(store)).isNotEqualTo(first);
        }
        assertThat(aws.asked).allSatisfy(line -> assertThat(line).contains(request));
    }

    @Test
    void completeVariablesNeedNoFile() throws IOException {
        config("broken");
        environment.putAll(
                Map.of(
                        "AWS_ACCESS_KEY_ID",
                        "set",
                        "AWS_SECRET_ACCESS_KEY",
                        "dummy",
                        "AWS_PROFILE",
                        "absent"));
        assertThat(signer()).isEqualTo("set");
        aws.expired.add("set");
        assertThatThrownBy(this::signer)
                .hasMessageContaining("renew the keys and AWS_SESSION_TOKEN");
    }

    @Test
    void keysFollowTheirFile() throws IOException {
        Path file = Files.writeString(home.resolve(".aws/credentials"), "[backup]\n" + KEYS);
        environment.put("AWS_PROFILE", "backup");
        try (S3ObjectStore store = open()) {
            assertThat(signer(store)).isEqualTo("written");
            Files.writeString(file, "[backup]\n" + KEYS.replace("written", "rotated"));
            assertThat(signer(store)).isEqualTo("rotated");
            aws.expired.add("rotated");
            assertThatThrownBy(store::list)
                    .hasMessageEndingWith("renew the keys of the profile backup");
        }
    }

    @Test
    void aProfileNamesRegionAndEndpoints() throws IOException {
        config(
                "[default]\nregion = eu-west-1\nservices = own\nendpoint_url = %1$s/all\n[services own]\ns3 =\n  endpoint_url = %1$s/s3\n"
                        .formatted(aws.url));
        var settings = new AwsSettings(Map.of("HOME", home.toString()), null);
        assertThat(settings.region()).isEqualTo("eu-west-1");
        assertThat(settings.s3Endpoint()).hasPath("/s3");
        assertThat(settings.stsEndpoint()).hasPath("/all");
    }

    @Test
    void aProfileAssumesARole() throws IOException {
        config(
                "[default]\nrole_arn = "
                        + ROLE
                        + "\nexternal_id = shop\nsource_profile = base\n[profile base]\n"
                        + KEYS);
        assertCachedAndRenewed(" written ", "Action=AssumeRole&", "ExternalId=shop");
    }

    @Test
    void theInstanceAssumesARole() throws IOException {
        config("[default]\nrole_arn = " + ROLE + "\ncredential_source = Ec2InstanceMetadata\n");
        assertThat(signer()).isEqualTo("issued2");
        assertThat(aws.asked.getLast()).contains(" issued1 ");
    }

    @Test
    void aWebIdentityIsRenewedBeforeItsEndWithTheNewToken() throws IOException {
        Path token = Files.writeString(home.resolve("token"), "first\n");
        environment.putAll(
                Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(), "AWS_ROLE_ARN", ROLE));
        aws.life = Duration.ofSeconds(30);
        try (S3ObjectStore store = open()) {
            String first = signer(store);
            Files.writeString(token, "second\n");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !signer(store).equals(first));
        }
        assertThat(aws.asked.getLast()).endsWith("WebIdentityToken=second");
    }

    @Test
    void aContainerHasARole() throws IOException {
        environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", aws.url + "/container");
        assertCachedAndRenewed("/container");
    }

    @Test
    void anInstanceHasARole() throws IOException {
        assertCachedAndRenewed("/security-credentials/dummy");
    }

    @Test
    void aSlowProgramIsAnnounced() throws IOException {
        Path output =
                Files.writeString(
                        home.resolve("output"),
                        "{\"Version\": 1, \"AccessKeyId\": \"printed\", \"SecretAccessKey\": \"dummy\"}");
        Path gate = Files.createFile(home.resolve("gate"));
        config(
                "[default]\ncredential_process = while [ -e '%s' ]; do sleep 0.1; done; cat '%s'\n"
                        .formatted(gate, output));
        Consumer<String> say =
                line -> {
                    if (line.equals("waiting for the keys of the profile default")) {
                        assertThat(gate.toFile().delete()).isTrue();
                    }
                };
        try (S3ObjectStore store = FakeAws.store(environment, Duration.ZERO, say)) {
            assertThat(signer(store)).isEqualTo("printed");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "credential_process = echo locked >&2; exit 3 | locked",
                "credential_process = echo hidden | not JSON",
                "aws_access_key_id = hidden | needs aws_access_key_id and aws_secret_access_key",
                "hidden | line 2",
                "sso_session = office | needs a person",
                "role_arn = r | without a source",
                "role_arn = r,duration_seconds = 1h | duration_seconds",
                "role_arn = r,source_profile = default | circle",
                "role_arn = r,source_profile = absent | no profile 'absent' in",
                "role_arn = r,web_identity_token_file = absent | cannot read"
            })
    void aBrokenProfileIsNamedAndNoOtherSourceStepsIn(String lines, String message)
            throws IOException {
        config("[default]\n" + lines.replace(',', '\n'));
        assertThatThrownBy(this::signer)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
        assertThat(aws.asked).isEmpty();
    }

    @Test
    void aRefusedRoleIsNamed() throws IOException {
        config("[default]\nrole_arn = " + ROLE + "\nsource_profile = default\n" + KEYS);
        aws.givesKeys = false;
        assertThatThrownBy(this::signer)
                .hasMessageContaining(
                        "no keys from the profile default: HTTP 403 AccessDenied (not trusted)");
        assertThat(aws.signers).isEmpty();
    }

    @Test
    void withoutAnySourceTheVariablesAreNamed() {
        aws.givesKeys = false;
        assertThatThrownBy(this::signer)
                .isInstanceOf(StoreSettingsException.class)
                .hasMessageContaining("S3 needs AWS_ACCESS_KEY_ID");
        aws.asked.clear();
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        assertThatThrownBy(this::signer).hasMessageContaining("S3 needs AWS_ACCESS_KEY_ID");
        assertThat(aws.asked).isEmpty();
    }
}
