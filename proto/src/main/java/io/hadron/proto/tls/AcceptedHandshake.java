package io.hadron.proto.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake of an accepted connection on a worker, one record at a time. Netty's handler
 * would leave BoringSSL's key exchange and signatures on the event loop, where strangers could
 * delay other connections. Uses no Netty types, since Ratis has its own copy of them. One event
 * loop.
 */
public final class AcceptedHandshake {
    private static final int HEADER_BYTES = 5;
    private static final int MAX_BODY_BYTES = 18 << 10;

    /** Twice the first window of HTTP/2, which gRPC may fill before it hears from the server. */
    private static final int MAX_WAITING_BYTES = 128 << 10;

    private static final int MAX_ROUNDS = 1_000;
    private static final byte CHANGE_CIPHER_RECORD = 0x14;
    private static final byte ENCRYPTED_RECORD = 0x17;

    /** Enough for an alert, or for the last messages of a client without a certificate. */
    private static final int CHEAP_BYTES = 160;

    /** The socket's side. Called on the event loop. */
    public interface Connection {
        /** Returns a view of the received bytes that were not skipped yet. */
        ByteBuffer received();

        void skip(int bytes);

        void send(byte[] bytes);

        /** Takes over the engine. The remaining bytes follow the handshake. */
        void finished();

        /** Must close the connection. */
        void failed(Throwable cause);

        /** Frees the engine of a handshake that has not finished. */
        void release();
    }

    private record Step(
            ByteArrayOutputStream reply, boolean finished, @Nullable Throwable failure) {
        static Step failed(Throwable failure) {
            return new Step(new ByteArrayOutputStream(), false, failure);
        }
    }

    private final SSLEngine engine;
    private final Executor worker;
    private final Executor loop;
    private final Connection connection;
    private long laterBytes;
    private boolean onWorker;
    private volatile boolean ended;

    public AcceptedHandshake(
            SSLEngine engine, Executor worker, Executor loop, Connection connection) {
        this.engine = engine;
        this.worker = worker;
        this.loop = loop;
        this.connection = connection;
    }

    /** Handles the complete records among the received bytes. */
    public void advance() {
        while (!ended) {
            ByteBuffer bytes = connection.received().slice();
            if (bytes.remaining() > MAX_WAITING_BYTES) {
                fail(new SSLException("it sent too many bytes during the handshake"));
                return;
            }
            if (onWorker || bytes.remaining() < HEADER_BYTES) {
                return;
            }
            byte type = bytes.get(0);
            int body = Short.toUnsignedInt(bytes.getShort(HEADER_BYTES - 2));
            if (type < CHANGE_CIPHER_RECORD || type > ENCRYPTED_RECORD || body > MAX_BODY_BYTES) {
                fail(new SSLException("it sent bytes that are not TLS"));
                return;
            }
            if (bytes.remaining() < HEADER_BYTES + body) {
                return;
            }
            byte[] record = new byte[HEADER_BYTES + body];
            bytes.get(record);
            connection.skip(record.length);
            boolean later = type != TlsVersions.HANDSHAKE_RECORD;
            laterBytes += later ? record.length : 0;
            if (later && laterBytes <= CHEAP_BYTES) {
                // A close right behind these would overtake the worker, and hide the outcome.
                apply(step(record));
            } else {
                submit(record);
            }
        }
    }

    /** Gives up, unless the handshake has ended. */
    public void cancel() {
        if (!ended) {
            ended = true;
            if (!onWorker) {
                connection.release();
            }
        }
    }

    private void submit(byte[] record) {
        try {
            var unused =
                    CompletableFuture.supplyAsync(() -> step(record), worker)
                            .exceptionally(error ->
                                    Step.failed(
                                            error.getCause() == null ? error : error.getCause()))
                            .thenAcceptAsync(this::resume, loop)
                            .exceptionallyAsync(
                                    error -> {
                                        fail(error);
                                        return null;
                                    },
                                    loop);
            onWorker = true;
        } catch (RejectedExecutionException e) {
            fail(new SSLException("too many handshakes are waiting"));
        }
    }

    private void resume(Step step) {
        onWorker = false;
        if (ended) {
            connection.release();
        } else {
            apply(step);
            advance();
        }
    }

    private void apply(Step step) {
        if (step.reply.size() > 0) {
            connection.send(step.reply.toByteArray());
        }
        if (step.failure != null) {
            fail(step.failure);
        } else if (step.finished && !ended) {
            ended = true;
            connection.finished();
        }
    }

    private void fail(Throwable cause) {
        cancel();
        connection.failed(cause);
    }

    private Step step(byte[] record) {
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        ByteBuffer scratch = ByteBuffer.allocate(HEADER_BYTES + MAX_BODY_BYTES);
        try {
            boolean finished = !ended && feed(ByteBuffer.wrap(record), scratch, reply);
            return new Step(reply, finished, null);
        } catch (SSLException e) {
            try {
                wrap(scratch, reply); // the alert
            } catch (SSLException again) {
                // The engine has no alert to send.
            }
            return new Step(reply, false, e);
        }
    }

    /**
     * Returns true if the handshake has finished, and false if the engine needs the next record.
     */
    private boolean feed(ByteBuffer record, ByteBuffer scratch, ByteArrayOutputStream reply)
            throws SSLException {
        HandshakeStatus status = HandshakeStatus.NEED_UNWRAP;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            switch (status) {
                case NEED_TASK -> {
                    Runnable task = engine.getDelegatedTask();
                    if (task != null) {
                        task.run();
                    }
                    status = engine.getHandshakeStatus();
                }
                case NEED_WRAP -> status = wrap(scratch, reply);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    boolean drained = !record.hasRemaining();
                    status = statusOf(engine.unwrap(record, scratch.clear()));
                    if (drained && status == HandshakeStatus.NEED_UNWRAP) {
                        return false;
                    }
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    if (engine.isInboundDone() || engine.isOutboundDone()) {
                        throw closed();
                    }
                    return true;
                }
            }
        }
        throw new SSLException("the handshake makes no progress");
    }

    private HandshakeStatus wrap(ByteBuffer scratch, ByteArrayOutputStream reply)
            throws SSLException {
        SSLEngineResult result = engine.wrap(ByteBuffer.allocate(0), scratch.clear());
        int start = scratch.arrayOffset();
        reply.write(scratch.array(), start, scratch.position());
        return statusOf(result);
    }

    private static HandshakeStatus statusOf(SSLEngineResult result) throws SSLException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw closed();
        }
        return result.getHandshakeStatus();
    }

    private static SSLException closed() {
        return new SSLException("the connection was closed");
    }
}
