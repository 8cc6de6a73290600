package io.hadron.bench.compare;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node in the mode {@code required}, without TLS, and the client of its administrator. */
record SecuredNode(Broker broker, HadronClient client) implements AutoCloseable {
    private static final int PROBES = 600;
    private static final int PROBE_MS = 100;

    static SecuredNode start(AccessRun run, boolean fsync) {
        Broker broker = run.start("required", fsync, Map.of("HADRON_SECURITY_MODE", "required"));
        try {
            Path token =
                    HadronLauncher.data(run.dir().resolve("required"), 1).resolve("admin-token");
            for (int i = 0; i < PROBES && !Files.exists(token); i++) {
                Pause.ms(PROBE_MS);
            }
            return new SecuredNode(
                    broker, HadronClient.builder(broker.url()).tokenFile(token).connect());
        } catch (RuntimeException e) {
            broker.close();
            throw e;
        }
    }

    /**
     * Returns a new token that may create the streams of loads, and publish to them.
     *
     * @param moreSpec a further line of its role's spec, or empty
     */
    String publisher(String name, String moreSpec) {
        apply(
"""
kind: Role
metadata: {name: %s}
spec:
  allow: [{namespace: default, publish: ["bench*"], manage: ["bench*"]}]
  %s
"""
                        .formatted(name, moreSpec));
        return token(name, name);
    }

    void apply(String documents) {
        client.admin().apply(ChangeSet.of("bench.yaml", documents));
    }

    String token(String name, String role) {
        return client.admin().access().createToken(name, List.of(role)).secret();
    }

    @Override
    public void close() {
        client.close();
        broker.close();
    }
}
