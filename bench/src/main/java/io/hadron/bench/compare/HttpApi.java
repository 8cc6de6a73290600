package io.hadron.bench.compare;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.DoubleStream;

/**
 * The API of a node on this machine. The JDK's clients would be measured along: one probes a kept
 * connection for a millisecond before each POST, and the other passes each request between threads.
 */
public record HttpApi(int port) {
    public Connection connect() throws IOException {
        return new Connection(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Returns the values of a metric, one for each set of labels. */
    public DoubleStream metric(String name) {
        URI page = URI.create("http://127.0.0.1:" + port + "/metrics");
        try (InputStream in = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a single request that is not measured. Any status but 2xx throws. */
    public String postJson(String path, String json) {
        try {
            var call =
                    (HttpURLConnection)
                            URI.create("http://127.0.0.1:" + port + path)
                                    .toURL()
                                    .openConnection(Proxy.NO_PROXY);
            call.setRequestProperty("Content-Type", "application/json");
            call.setRequestProperty("Accept", "application/json");
            call.setDoOutput(true);
            call.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
            try (InputStream in = call.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends one request at a time. Any status but 200 throws. */
    public static final class Connection implements AutoCloseable {
        private static final int ONE_WRITE_BYTES = 128 << 10;
        private static final String LENGTH = "content-length: ";

        private final Socket socket;
        private final InputStream in;
        private final OutputStream out;

        public Connection(Socket socket) throws IOException {
            socket.setTcpNoDelay(true);
            this.socket = socket;
            this.in = new BufferedInputStream(socket.getInputStream());
            this.out = new BufferedOutputStream(socket.getOutputStream(), ONE_WRITE_BYTES);
        }

        void call(String method, String path) {
            call(method, path, "text/plain", new byte[0]);
        }

        /** Returns the body of the answer, or nothing if that comes in chunks. */
        public byte[] call(String method, String path, String type, byte[] body) {
            return request(method, "/api/v1" + path, type, body);
        }

        /** As {@link #call}, with the whole path, for a server that is not Hadron. */
        public byte[] request(String method, String path, String type, byte[] body) {
            String head =
                    "%s %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: %s\r\nContent-Length: %s\r\n\r\n"
                            .formatted(method, path, type, body.length);
            try {
                out.write(head.getBytes(StandardCharsets.US_ASCII));
                out.write(body);
                out.flush();
                String status = line();
                byte[] answer = body();
                if (!status.startsWith("HTTP/1.1 200")) {
                    throw new IOException(
                            path
                                    + ": "
                                    + status
                                    + " "
                                    + new String(answer, StandardCharsets.UTF_8));
                }
                return answer;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Skips an answer in chunks: refusals have a length. */
        private byte[] body() throws IOException {
            int length = -1;
            for (String header = line(); !header.isEmpty(); header = line()) {
                length =
                        header.startsWith(LENGTH)
                                ? Integer.parseInt(header.substring(LENGTH.length()))
                                : length;
            }
            if (length < 0) {
                do {
                    length = Integer.parseInt(line(), 16);
                    in.skipNBytes(length + 2L);
                } while (length > 0);
            }
            return in.readNBytes(length);
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) {
                    throw new EOFException("the node has closed the connection");
                }
                line.append((char) next);
            }
            return line.toString().strip();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
