package io.hadron.bench.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.bench.compare.HttpApi;
import io.hadron.bench.compare.Pause;
import io.hadron.bench.output.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Calls the workflow of {@code bench/restate-peer}, with a connection for each open call. */
public final class RestateStarter implements Starter {
    private static final String JSON = "application/json";
    private static final int LOOK_MS = 200;
    private static final int LOOKS = 200;

    private final HttpApi admin;
    private final List<HttpApi> nodes;
    private final Queue<HttpApi.Connection> idle = new ConcurrentLinkedQueue<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final long finishedEarlier;

    private RestateStarter(HttpApi admin, List<HttpApi> nodes) {
        this.admin = admin;
        this.nodes = nodes;
        finishedEarlier = count();
    }

    /** Takes an admin port, the ingress ports with commas between them, and the service's port. */
    public static void main(String[] args) throws IOException, InterruptedException {
        HttpApi admin = new HttpApi(Integer.parseInt(args[0]));
        List<HttpApi> nodes =
                Stream.of(args[1].split(","))
                        .map(port -> new HttpApi(Integer.parseInt(port)))
                        .toList();
        retry(admin, "/deployments", Json.line(Map.of("uri", "http://127.0.0.1:" + args[2])));
        for (HttpApi node : nodes) {
            retry(node, "/steps/first-" + args[2] + "-" + node.port() + "/run", "\"\"");
        }
        WorkflowLoad.serve(new RestateStarter(admin, nodes));
    }

    /** The servers and the service may still be starting. */
    private static void retry(HttpApi api, String path, String json) {
        for (int look = 1; ; look++) {
            try {
                var _ = api.postJson(path, json);
                return;
            } catch (UncheckedIOException e) {
                if (look == LOOKS) {
                    throw e;
                }
                Pause.ms(LOOK_MS);
            }
        }
    }

    @Override
    public CompletableFuture<String> start(String input) {
        return CompletableFuture.supplyAsync(() -> call(input), Thread::startVirtualThread);
    }

    private String call(String input) {
        HttpApi.Connection connection = idle.poll();
        if (connection == null) {
            connection = connect();
        }
        String result = post(connection, "/steps/" + input + "/run", '"' + input + '"');
        idle.add(connection);
        return result.replace("\"", "");
    }

    private HttpApi.Connection connect() {
        try {
            return nodes.get(connections.getAndIncrement() % nodes.size()).connect();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String post(HttpApi.Connection connection, String path, String json) {
        return new String(
                connection.request("POST", path, JSON, json.getBytes(StandardCharsets.UTF_8)),
                StandardCharsets.UTF_8);
    }

    @Override
    public long finished() {
        return count() - finishedEarlier;
    }

    private long count() {
        String query =
                "select count(*) as n from sys_invocation_status where completion_result = 'success'";
        return Json.parse(
                        admin.postJson("/query", Json.line(Map.of("query", query))), JsonNode.class)
                .at("/rows/0/n")
                .asLong();
    }
}
