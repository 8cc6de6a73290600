package io.hadron.cli.data;

import io.hadron.cli.session.Env;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.decode.NodeSchemas;
import io.hadron.operations.decode.RecordDecoder;
import io.hadron.operations.decode.SchemaCache;
import io.hadron.operations.decode.SchemaSource;
import io.hadron.operations.decode.Undecodable;
import io.hadron.server.registry.RegistryAccess;
import io.hadron.server.registry.RegistryHttp;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a schema registry, and ask for decoded records. */
final class DecodeFlags {
    private static final int MOST_BYTES = 32 << 20;

    @Option(
            names = "--decode",
            description =
                    "Show Avro, Protobuf and JSON Schema as JSON, with the node's schema registry.")
    private boolean decode;

    @Option(
            names = "--schema-registry",
            paramLabel = "URL",
            description =
                    "Decode with this registry. It gets HADRON_SCHEMA_REGISTRY_USERNAME and HADRON_SCHEMA_REGISTRY_PASSWORD.")
    private @Nullable String url;

    @Option(
            names = "--schema-registry-ca",
            paramLabel = "FILE",
            description = "PEM file with the authorities of that registry.")
    private @Nullable String ca;

    boolean isAsked() {
        return decode || url != null || ca != null;
    }

    /** Unless decoding is asked for, nothing is requested before a record names a schema. */
    RecordDecoder decoder(Session session, String stream) {
        String address = url == null ? variable(session, "URL") : url;
        SchemaSource source =
                address.isEmpty() && ca == null
                        ? new NodeSchemas(session, stream)
                        : new DirectSchemas(access(session, address));
        if (isAsked() && !source.exists()) {
            throw OperationFailure.usage(
                    "--decode needs a schema registry, and the node has none",
                    "add --schema-registry URL, or set schemaRegistry.url on all nodes");
        }
        return new RecordDecoder(
                new SchemaCache(MOST_BYTES, System::nanoTime),
                new Announced(session, source),
                null);
    }

    private RegistryAccess access(Session session, String address) {
        Env env = session.env();
        RegistryAccess access =
                new RegistryAccess(
                        address,
                        variable(session, "USERNAME"),
                        variable(session, "PASSWORD"),
                        env.path(ca == null ? variable(session, "CA") : ca),
                        env.path(variable(session, "CLIENT_CERT")),
                        env.path(variable(session, "CLIENT_KEY")));
        String problem = access.problem();
        if (problem != null) {
            throw OperationFailure.usage(
                    "schema registry: " + problem,
                    "correct --schema-registry, or the variables HADRON_SCHEMA_REGISTRY_*");
        }
        return access;
    }

    private static String variable(Session session, String name) {
        return Objects.requireNonNullElse(
                        session.env().variable("HADRON_SCHEMA_REGISTRY_" + name), "")
                .strip();
    }

    private record DirectSchemas(RegistryHttp registry) implements SchemaSource {
        DirectSchemas(RegistryAccess access) {
            this(new RegistryHttp(access, RegistryHttp.PATIENCE));
        }

        @Override
        public String read(String subject, int number) throws Undecodable {
            try {
                RegistryHttp.Answer answer = registry.read(subject, number);
                if (!answer.problem().isEmpty()) {
                    throw new Undecodable(answer.problem(), answer.outage());
                }
                return answer.body();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Undecodable("the command was interrupted", true);
            }
        }
    }

    /** Tells the user of a wait of more than two seconds. */
    private record Announced(Session session, SchemaSource source) implements SchemaSource {
        @Override
        public String read(String subject, int number) throws Undecodable {
            CompletableFuture<Void> notice =
                    CompletableFuture.runAsync(
                            () -> session.say("Waiting for the schema registry ..."),
                            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
            try {
                return source.read(subject, number);
            } finally {
                notice.cancel(false);
            }
        }

        @Override
        public boolean exists() {
            return source.exists();
        }
    }
}
