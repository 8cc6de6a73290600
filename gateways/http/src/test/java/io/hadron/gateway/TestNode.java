package io.hadron.gateway;

import io.hadron.client.admin.ChangeSet;
import io.hadron.server.fixture.InProcessNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A node in the test's process. Tests on a shared node keep to their own {@link #namespace}. */
public final class TestNode extends InProcessNode {
    private static final AtomicInteger NAMES = new AtomicInteger();

    public TestNode(String... settings) {
        super(settings);
    }

    /** Returns the shared node that allows everything. Tests do not close it. */
    public static TestNode open() {
        return shared(TestNode.class, "open", () -> new TestNode("security.mode=open"));
    }

    /** Returns the shared node in the mode {@code required}. Tests do not close it. */
    public static TestNode secured() {
        return shared(TestNode.class, "required", () -> new TestNode("security.mode=required"));
    }

    /** Starts a node with settings in the form of environment variables. */
    public static TestNode start(Map<String, String> settings) {
        return new TestNode(withDefaults(settings));
    }

    /** Calls the API with all rights. */
    public Http http() {
        return http(adminToken());
    }

    /** Calls the API with a token; empty = none. */
    public Http http(String token) {
        Http http = Http.at(base());
        return token.isEmpty() ? http : http.with("Authorization", "Bearer " + token);
    }

    /** Creates a namespace, and returns its name. */
    public String namespace() {
        String name = "test-" + NAMES.incrementAndGet();
        apply("default", "{kind: Namespace, metadata: {name: " + name + "}}");
        return name;
    }

    public void apply(String namespace, String documents) {
        client().admin().apply(ChangeSet.of("test.yaml", documents).withNamespace(namespace));
    }

    /** Creates a token, and returns its secret. */
    public String token(String... roles) {
        return client().admin()
                .access()
                .createToken("test-" + NAMES.incrementAndGet(), List.of(roles))
                .secret();
    }
}
