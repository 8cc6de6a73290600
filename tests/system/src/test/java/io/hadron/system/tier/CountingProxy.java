package io.hadron.system.tier;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands between nodes and an S3 server on loopback. It records and delays their requests, or drops
 * them.
 */
final class CountingProxy implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    /** The method and path of each request. */
    final Queue<String> requests = new ConcurrentLinkedQueue<>();

    final AtomicInteger connections = new AtomicInteger();
    volatile Duration delay = Duration.ZERO;
    volatile boolean outage;

    private final ServerSocket listener =
            new ServerSocket(0, 200, InetAddress.getLoopbackAddress());

    /** Virtual threads would take the carriers of the clients whose latency is measured. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().name("proxy-", 0).daemon().factory());

    private final int target;

    CountingProxy(int target) throws IOException {
        this.target = target;
        var _ = threads.submit(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    long count(String pattern) {
        return requests.stream().filter(Pattern.compile(pattern).asMatchPredicate()).count();
    }

    private Void accept() throws IOException {
        while (true) {
            Socket node = listener.accept();
            connections.incrementAndGet();
            var _ = threads.submit(() -> forward(node));
        }
    }

    private Void forward(Socket node) throws IOException, InterruptedException {
        try (node;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            node.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            var _ =
                    threads.submit(() -> {
                        try (node) {
                            return copy(server.getInputStream(), node, Long.MAX_VALUE);
                        }
                    });
            InputStream in = new BufferedInputStream(node.getInputStream());
            for (String head = head(in); !outage; head = head(in)) {
                requests.add(head.substring(0, head.indexOf(" HTTP/")));
                Thread.sleep(delay);
                server.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
                Matcher length = LENGTH.matcher(head);
                copy(in, server, length.find() ? Long.parseLong(length.group(1)) : 0);
            }
            return null;
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) new DataInputStream(in).readUnsignedByte());
        }
        return head.toString();
    }

    private static Void copy(InputStream from, Socket to, long bytes) throws IOException {
        byte[] part = new byte[(int) Math.min(bytes, 128 << 10)];
        for (long left = bytes; left > 0; ) {
            int count = from.read(part, 0, (int) Math.min(left, part.length));
            if (count < 0) {
                throw new EOFException();
            }
            to.getOutputStream().write(part, 0, count);
            left -= count;
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
