package io.hadron.cli.training;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Publishes, consumes and runs a workflow over HTTP. The node's start cache then has the gateway's
 * classes, which the first request would otherwise wait for.
 */
public final class HttpTraining {
    private static final int ROUNDS = 20;
    private static final Pattern TICKET = Pattern.compile("\"ticket\": *\"([^\"]+)\"");
    private static final String DOCUMENTS =
            """
            kind: Group
            metadata: {name: web}
            spec: {stream: web, start: first}
            ---
            kind: Pipeline
            metadata: {name: web}
            spec:
              input: web
              start: first
              stages:
                - {name: only, outputs: [{name: out}]}
            """;

    private final String api;

    private HttpTraining(String url) {
        api = url + "/api/v1";
    }

    /** Takes the HTTP address of a node. */
    public static void main(String[] arguments) throws IOException {
        HttpTraining node = new HttpTraining(arguments[0]);
        node.call("POST", "/streams/default/web/records?create=true", "{}");
        node.call("PUT", "/streams/default/other?partitions=1", "");
        node.call("POST", "/apply", DOCUMENTS);
        for (int round = 0; round < ROUNDS; round++) {
            node.call("POST", "/pipelines/default/web/run?key=" + round, "{}");
            node.work("/groups/default/web", "\"ack\":true");
            node.work(
                    "/pipelines/default/web/stages/only",
                    "\"outputs\":{\"out\":{\"value\":\"ok\"}}");
        }
        node.call("GET", "/streams/default/web/records?from=first&count=1", "");
    }

    private void work(String source, String verdict) throws IOException {
        Matcher ticket = TICKET.matcher(call("POST", source + "/receive?wait=20s", ""));
        if (ticket.find()) {
            call("POST", "/settle", "[{\"ticket\":\"" + ticket.group(1) + "\"," + verdict + "}]");
        }
    }

    /** Returns the body of the answer. An error status throws. */
    private String call(String method, String path, String body) throws IOException {
        var request =
                (HttpURLConnection) URI.create(api + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestMethod(method);
        if (!method.equals("GET")) {
            request.setDoOutput(true);
            request.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = request.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
