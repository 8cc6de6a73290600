package io.hadron.server.request;

import io.hadron.server.peer.ClusterSecret;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets a gateway tell any node the address of its caller. A proof of the cluster secret keeps other
 * clients from choosing their address in the audit trail.
 */
public final class Vouchers {
    private static final String PURPOSE = "gateway address";

    private final List<String> secrets;
    private @Nullable ClusterSecret key;

    /**
     * @param secrets those of the cluster; without one, vouchers hold only in this instance
     */
    public Vouchers(List<String> secrets) {
        this.secrets = secrets;
    }

    public String issue(String address) {
        return HexFormat.of().formatHex(key().proof(PURPOSE, bytes(address))) + " " + address;
    }

    /** Returns null unless a node of this cluster has issued the voucher. */
    @Nullable String addressIn(String voucher) {
        String[] parts = voucher.split(" ", 2);
        boolean genuine =
                parts.length == 2
                        && parts[0].matches("[0-9a-f]{64}")
                        && key().proves(
                                        HexFormat.of().parseHex(parts[0]),
                                        PURPOSE,
                                        bytes(parts[1]));
        return genuine ? parts[1] : null;
    }

    private synchronized ClusterSecret key() {
        if (key == null) {
            key =
                    new ClusterSecret(
                            secrets.isEmpty()
                                    ? List.of(HexFormat.of().formatHex(ClusterSecret.nonce()))
                                    : secrets);
        }
        return key;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
