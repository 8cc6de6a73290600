package io.hadron.worker.rate;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.hadron.operations.Json;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.load.Pushes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AccountStatusTest {
    @Test
    void anAccountShowsAnOutageItsEndAndTheUseOfItsRate() throws Exception {
        AtomicInteger code = new AtomicInteger(503);
        HttpServer api =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(code.get(), -1);
                    exchange.close();
                });
        api.start();
        try (TestCluster cluster = TestCluster.start();
                Tenant tenant = cluster.namespace()) {
            tenant.apply("{kind: Stream, metadata: {name: out}}");
            tenant.apply(
                    "{kind: Account, metadata: {name: api}, spec: {rate: 2, endpoint: 'http://127.0.0.1:"
                            + api.getAddress().getPort()
                            + "'}}");
            tenant.apply(
                    "{kind: Connector, metadata: {name: poll}, spec: {source: http, account: api, output: out, config: {poll: 1ms}}}");
            Pushes call = new Pushes(tenant.client(), tenant.name());
            Supplier<JsonNode> status =
                    () ->
                            Json.tree(ObjectOperations.describe(call, call.ref("Account", "api")))
                                    .path("status");
            assertThat(status.get().toString()).contains("UNTRIED", "poll");

            tenant.worker("w1", 2);
            await("the outage", () -> status.get().toString().matches(".*FAILING.*503.*"));
            code.set(200);
            await("its end", () -> status.get().path("connection").asText().equals("WORKING"));
            await(
                    "a rate near the limit",
                    () -> Math.abs(status.get().path("rateUsedPercent").asInt() - 100) < 60);
        } finally {
            api.stop(0);
        }
    }
}
