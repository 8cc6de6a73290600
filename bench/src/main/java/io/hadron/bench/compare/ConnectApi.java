package io.hadron.bench.compare;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Calls the HTTP API of Kafka Connect. */
final class ConnectApi implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();

    /** Repeats the request, since Connect refuses requests while it starts or rebalances. */
    String call(String worker, String method, String path, String body) throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + worker + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        for (int attempt = 0; ; attempt++) {
            HttpResponse<String> answer =
                    http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
            if (answer.statusCode() < 300) {
                return answer.body();
            }
            if (attempt == 600) {
                throw new IOException(method + " " + path + ": " + answer.body());
            }
            Pause.ms(100);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
