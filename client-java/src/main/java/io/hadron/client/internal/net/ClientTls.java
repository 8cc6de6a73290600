package io.hadron.client.internal.net;

import io.hadron.client.TlsOptions;
import io.hadron.proto.NativeAccess;
import io.hadron.proto.tls.TlsFileException;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.proto.tls.TlsVersions;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS context of a client, made anew when its files change. Any thread. */
final class ClientTls implements TlsSource {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);
    static final SslProvider PROVIDER = provider();

    private final Executor worker = newWorker();

    private final TlsOptions options;
    private volatile Loaded loaded;
    private @Nullable String warned;

    private record Loaded(TlsFiles files, List<X509Certificate> chain, SslContext context) {}

    /** Reads the files. Throws {@link HadronException.Invalid} if they are unusable. */
    ClientTls(TlsOptions options) {
        this.options = options;
        try {
            loaded =
                    load(
                            TlsFiles.read(
                                    options.certificate(), options.key(), options.authorities()));
        } catch (TlsFileException e) {
            throw Failures.invalid("cannot set up TLS: " + e.getMessage(), e.advice());
        }
    }

    /** The thread ends when idle, so it needs no closing. */
    static Executor newWorker() {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("hadron-client-tls", true));
    }

    @Override
    public Executor worker() {
        return worker;
    }

    @Override
    public List<X509Certificate> chain() {
        return loaded.chain;
    }

    /**
     * Returns the context for a new connection. Files that are half renewed leave the old one in
     * use. On the worker.
     */
    @Override
    public SslContext current() {
        try {
            TlsFiles files = loaded.files.again();
            if (!files.equals(loaded.files)) {
                loaded = load(files);
            }
            warned = null;
        } catch (TlsFileException e) {
            if (!Objects.equals(warned, e.getMessage())) {
                warned = e.getMessage();
                LOG.warn("keeping the previous TLS files: {}. {}", warned, e.advice());
            }
        }
        return loaded.context;
    }

    private Loaded load(TlsFiles files) throws TlsFileException {
        TlsMaterial material = files.parse();
        try {
            SslContextBuilder builder =
                    SslContextBuilder.forClient()
                            .sslProvider(PROVIDER)
                            .protocols(TlsVersions.PROTOCOLS)
                            .ciphers(TlsVersions.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                            .endpointIdentificationAlgorithm("HTTPS")
                            .trustManager(
                                    new CertificateCheck(
                                            material.authorities(), options.authorities()));
            if (material.key() != null) {
                builder.keyManager(material.key(), material.chain());
            }
            return new Loaded(files, material.chain(), builder.build());
        } catch (IOException | GeneralSecurityException e) {
            throw new TlsFileException(
                    e.toString(), "Check the certificate files and the JVM's trust store.", e);
        }
    }

    private static SslProvider provider() {
        if (!NativeAccess.isQuiet()) {
            LOG.info(
                    "TLS uses the JDK; start Java with --enable-native-access=ALL-UNNAMED for the faster BoringSSL");
            return SslProvider.JDK;
        }
        if (!OpenSsl.isAvailable()) {
            LOG.warn(
                    "TLS uses the JDK, which is slower, because BoringSSL did not load: {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
            return SslProvider.JDK;
        }
        return SslProvider.OPENSSL;
    }
}
