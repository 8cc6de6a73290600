package io.hadron.server.config;

import io.hadron.server.registry.RegistryAccess;
import java.nio.file.Path;
import java.util.List;

/** The schema registry with which the console and the commands decode records. */
public record SchemaRegistryConfig(
        @Setting(
                        value = "",
                        doc =
                                "Address of a registry with Confluent's API, such as https://registry:8081. Set it on all nodes.")
                String url,
        @Setting(value = "", doc = "User for basic authentication.") String username,
        @Setting(value = "", doc = "Password for basic authentication.") String password,
        @Setting(
                        value = "",
                        doc = "PEM file with the authorities to trust. Default: those of the JVM.")
                Path ca,
        @Setting(
                        value = "",
                        doc = "PEM file with a client certificate, if the registry demands one.")
                Path clientCert,
        @Setting(value = "", doc = "PEM file with the key of the client certificate.")
                Path clientKey,
        @Setting(
                        value = "",
                        doc =
                                "The subjects whose schemas a consumer of a stream may read through the node, such as {namespace}.{stream}-* or common.*. Default: the stream's own subjects with their references; in the mode open, all.")
                List<String> subjects) {
    public SchemaRegistryConfig {
        subjects = List.copyOf(subjects);
        url = url.strip();
        username = username.strip();
        password = password.strip();
        if (!url.isEmpty()) {
            String problem =
                    new RegistryAccess(url, username, password, ca, clientCert, clientKey)
                            .problem();
            Checks.that(problem == null, "schemaRegistry: " + problem);
        }
    }

    public boolean isSet() {
        return !url.isEmpty();
    }

    public RegistryAccess access() {
        return new RegistryAccess(url, username, password, ca, clientCert, clientKey);
    }

    /** Hides the secrets, which the URL may hold too. */
    @Override
    public String toString() {
        return "SchemaRegistryConfig[" + (isSet() ? "set" : "none") + "]";
    }
}
