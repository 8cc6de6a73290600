package io.hadron.client.internal.net;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.NodeAddress;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.tls.Certificates;
import io.hadron.proto.wire.Failure;
import io.netty.buffer.ByteBuf;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLException;

/**
 * Converts failed handshakes to exceptions. A refusal is final; a broken connection is retryable.
 */
public final class TlsFailures {
    private TlsFailures() {}

    /**
     * Returns true if a handshake was refused. Such a failure concerns one node, not the cluster.
     */
    public static boolean isRefusal(HadronException error) {
        return error.getCause() instanceof SSLException && !error.retryable();
    }

    /**
     * Makes a refusal retryable, for a client that has other nodes to try or work to keep. Other
     * errors stay as they are.
     */
    public static HadronException retryable(HadronException error) {
        return isRefusal(error)
                ? failure(ErrorCode.UNAVAILABLE, error.fault().message(), error.advice(), error)
                : error;
    }

    static HadronException of(NodeAddress peer, Throwable failure, List<X509Certificate> own) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateCheck.Refusal refusal) {
                return refused(
                        "the certificate of " + peer + " " + refusal.getMessage(),
                        refusal.advice,
                        failure);
            }
        }
        // Neither engine has types for alerts, but both put the alert's name in the message.
        String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        if (text.contains("unrecognized_name")) {
            return refused(
                    peer + " has no TLS set up",
                    "Set listen.tls on the node, or connect with hadron:// and without TLS options.",
                    failure);
        }
        if (text.contains("alert")
                && (text.contains("certificate") || text.contains("unknown_ca"))) {
            return refused(
                    peer + clientProblem(own),
                    "Give a valid certificate from an authority in the node's listen.tls.authorities, with --client-cert and --client-key or TlsOptions.withCertificate. The file must include intermediate certificates.",
                    failure);
        }
        if (text.contains("handshake_failure")
                || text.contains("protocol_version")
                || text.contains("unsupported_protocol")) {
            return refused(
                    peer
                            + " refused the TLS handshake: "
                            + Certificates.shown(failure.getMessage()),
                    "The server must offer TLS 1.3, or 1.2 with ECDHE and AES-GCM. It may also need a client certificate.",
                    failure);
        }
        return failure(
                ErrorCode.UNAVAILABLE,
                peer
                        + " ended the TLS handshake"
                        + (failure.getMessage() == null
                                ? ""
                                : ": " + Certificates.shown(failure.getMessage())),
                "The node may be starting, overloaded, or too old for TLS; see its log.",
                failure);
    }

    private static String clientProblem(List<X509Certificate> own) {
        if (own.isEmpty()) {
            return " requires a client certificate";
        }
        String dates = Certificates.dateProblem(own.get(0), Instant.now());
        return " refused the client certificate, which "
                + (dates != null
                        ? dates
                        : "is from " + Certificates.shown(own.get(0).getIssuerX500Principal()));
    }

    /**
     * A node that is full or stopping sends a plain ERROR before it reads. Nothing proves the
     * sender, so only the code is shown.
     */
    static HadronException plainAnswer(NodeAddress peer, ByteBuf answer) {
        List<ErrorCode> codes = new ArrayList<>();
        try {
            new FrameReader(
                            Handshake.MAX_ANSWER_BYTES,
                            bytes ->
                                    codes.add(
                                            Failures.of(Frame.of(bytes).header(Failure.parser()))
                                                    .code()))
                    .read(answer);
        } catch (FrameException e) {
            return Handshake.notHadron(
                    peer.toString(), new FrameException("it did not answer with TLS"));
        }
        ErrorCode code =
                codes.isEmpty() || !codes.get(0).retryable() ? ErrorCode.UNAVAILABLE : codes.get(0);
        return HadronException.of(
                Fault.of(code, Outcome.DEFINITE, peer + " takes no connection now")
                        .withAdvice("Retry; the node's log names the cause."));
    }

    private static HadronException refused(String message, String advice, Throwable cause) {
        return failure(
                ErrorCode.UNAUTHORIZED,
                message,
                advice,
                cause instanceof SSLException ? cause : new SSLException(cause));
    }

    private static HadronException failure(
            ErrorCode code, String message, String advice, Throwable cause) {
        return HadronException.of(
                Fault.of(code, Outcome.DEFINITE, message).withAdvice(advice),
                FailureCause.TLS,
                cause);
    }
}
