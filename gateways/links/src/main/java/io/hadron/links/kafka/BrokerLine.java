package io.hadron.links.kafka;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * One connection to a broker, with one request at a time. Calls block, and throw {@link
 * KafkaProblem}. Any thread may close it.
 */
final class BrokerLine implements AutoCloseable {
    private static final int CONNECT_MS = 4_000;
    private static final int SILENCE_MS = 10_000;
    private static final int GREETING_BYTES = 1 << 20;
    private static final int ANSWER_BYTES =
            (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final BrokerAddress address;
    private final String clientId;
    private final Socket plain = new Socket(Proxy.NO_PROXY);
    private Socket socket = plain;
    private ApiVersionsResponseData versions = new ApiVersionsResponseData();
    private int correlation;
    private long openedNanos;
    private long lifetimeMs;

    /** A broker ends a connection of the wrong kind without a word. */
    private String hint = "";

    BrokerLine(BrokerAddress address, String clientId) {
        this.address = address;
        this.clientId = clientId;
    }

    void open(KafkaIdentity identity) {
        try {
            plain.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MS);
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(SILENCE_MS);
            hint =
                    identity.tls == null
                            ? "; a port with TLS needs kafka+tls://"
                            : "; a port without TLS needs kafka://, and one for client certificates needs client.pem";
            socket = identity.secure(plain, address);
        } catch (IOException e) {
            throw broken(e);
        }
        versions =
                exchange(
                        SourceApi.VERSIONS,
                        (short) 0,
                        new ApiVersionsRequestData(),
                        this::checkGreeting);
        KafkaProblem.check(versions.errorCode(), "the versions of " + address);
        openedNanos = System.nanoTime();
        if (identity.login == null) {
            hint = "; a port with SASL needs kafka.mechanism in the link";
        } else {
            lifetimeMs = identity.login.logIn(this);
        }
    }

    private void checkGreeting(int bytes) {
        if (bytes > GREETING_BYTES) {
            throw KafkaProblem.refused(address + " does not answer in Kafka's protocol" + hint);
        }
    }

    /** Returns false if the line is closed, or the broker will soon end its session. */
    boolean isUsable() {
        return !plain.isClosed()
                && (lifetimeMs == 0
                        || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNanos)
                                < lifetimeMs / 2);
    }

    /** Lets the broker stay silent for longer than usual. */
    void allowSilence(int moreMs) {
        try {
            plain.setSoTimeout(SILENCE_MS + moreMs);
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Returns the newest version that both sides know, or -1. */
    int version(SourceApi<?> api) {
        ApiVersion offered = versions.apiKeys().find(api.key().id);
        if (offered == null) {
            return -1;
        }
        int version = Math.min(api.newest(), offered.maxVersion());
        return version < Math.max(api.oldest(), offered.minVersion()) ? -1 : version;
    }

    /** Sends the request that the function makes for a version. */
    <R extends ApiMessage> R call(SourceApi<R> api, IntFunction<ApiMessage> request) {
        return call(
                api,
                request,
                bytes -> {
                    if (bytes > ANSWER_BYTES) {
                        throw KafkaProblem.unreachable(
                                this
                                        + " answers "
                                        + api.key().name
                                        + " with "
                                        + bytes
                                        + " bytes, and this node takes "
                                        + ANSWER_BYTES);
                    }
                });
    }

    /** As above. {@code admission} gets the answer's size before it is read, and may throw. */
    <R extends ApiMessage> R call(
            SourceApi<R> api, IntFunction<ApiMessage> request, IntConsumer admission) {
        int version = version(api);
        if (version < 0) {
            throw KafkaProblem.refused(
                    this
                            + " offers no usable version of "
                            + api.key().name
                            + ": a link needs a broker's port of Kafka 2.1 or newer");
        }
        return exchange(api, (short) version, request.apply(version), admission);
    }

    private <R extends ApiMessage> R exchange(
            SourceApi<R> api, short version, ApiMessage request, IntConsumer admission) {
        var header = new RequestHeader(api.key(), version, clientId, ++correlation);
        ByteBuffer body =
                RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        try {
            socket.getOutputStream()
                    .write(
                            ByteBuffer.allocate(Integer.BYTES + body.remaining())
                                    .putInt(body.remaining())
                                    .put(body)
                                    .array());
            var in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            admission.accept(size < 0 ? Integer.MAX_VALUE : size);
            byte[] bytes = new byte[size];
            in.readFully(bytes);
            hint = "";
            return parse(api, version, ByteBuffer.wrap(bytes));
        } catch (IOException e) {
            throw broken(e);
        }
    }

    private <R extends ApiMessage> R parse(SourceApi<R> api, short version, ByteBuffer bytes) {
        try {
            if (ResponseHeader.parse(bytes, api.key().responseHeaderVersion(version))
                            .correlationId()
                    != correlation) {
                throw new IllegalArgumentException("it belongs to another request");
            }
            R answer = api.answer().get();
            answer.read(new ByteBufferAccessor(bytes), version);
            return answer;
        } catch (RuntimeException e) {
            throw KafkaProblem.unreachable(
                    address
                            + " gives no valid answer to Kafka's request "
                            + api.key().name
                            + ": "
                            + e.getMessage());
        }
    }

    private KafkaProblem broken(IOException failure) {
        close();
        if (failure.getCause() instanceof CertificateException cause) {
            return KafkaProblem.refused(
                    "the certificate of "
                            + this
                            + " must name that host, and ca.pem must hold its authority: "
                            + cause.getMessage());
        }
        // The JDK has no type for an alert of the other side.
        if (failure instanceof SSLException
                && String.valueOf(failure.getMessage()).contains("fatal alert")) {
            return KafkaProblem.refused(
                    this + " refuses the TLS handshake; check client.pem: " + failure.getMessage());
        }
        return KafkaProblem.unreachable(
                this
                        + switch (failure) {
                            case UnknownHostException _ ->
                                    " has a name that this node cannot resolve";
                            case SocketTimeoutException _ -> " does not answer in time";
                            case EOFException _ -> " has closed the connection" + hint;
                            default -> " is out of reach: " + failure.getMessage() + hint;
                        });
    }

    @Override
    public void close() {
        try {
            // Closing the TLS socket would wait for the broker.
            plain.close();
        } catch (IOException _) {
            // nothing is left to release
        }
    }

    @Override
    public String toString() {
        return "Kafka's broker " + address;
    }
}
