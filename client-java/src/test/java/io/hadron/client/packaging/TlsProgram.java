package io.hadron.client.packaging;

import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import io.hadron.proto.NativeAccess;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Connects over TLS, with only the packaged jar. Arguments: the URL and the file of the authority.
 */
public final class TlsProgram {
    private TlsProgram() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        HadronClient.builder(arguments[0])
                .tls(TlsOptions.defaults().withAuthorities(Path.of(arguments[1])))
                .connectTimeout(Duration.ofMinutes(1))
                .connect()
                .close();
        Object engine =
                NativeAccess.isQuiet()
                        ? Class.forName("io.hadron.shaded.io.netty.handler.ssl.OpenSsl")
                                .getMethod("versionString")
                                .invoke(null)
                        : "the JDK";
        System.out.println("connected with " + engine);
    }
}
