package io.hadron.client.internal.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AccessExportRequest;
import io.hadron.proto.wire.AccessExportResponse;
import io.hadron.proto.wire.AccessInstallResponse;
import io.hadron.proto.wire.SavedCredential;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Copies users and tokens, with the hashes of their secrets. All calls block. */
public final class CredentialCopies {
    /**
     * The outcome for one user or token.
     *
     * @param leftOut the reason; empty if the cluster now has it
     */
    public record Installed(boolean user, String name, String leftOut) {}

    private final BlockingCalls calls;

    public CredentialCopies(Lane lane) {
        this.calls = new BlockingCalls(lane);
    }

    /** Throws unless the caller may export. Reads nothing, since no name follows a tilde. */
    public void checkRight() {
        page(true, "~");
    }

    /** Hands over pages of users or of tokens, and returns the number of their entries. */
    public int export(boolean users, Consumer<ByteBuffer> pages) {
        int count = 0;
        AccessExportResponse page = page(users, "");
        while (page.getCredentialsCount() > 0) {
            count += page.getCredentialsCount();
            pages.accept(ByteBuffer.wrap(page.toByteArray()));
            page = page(users, page.getCredentials(page.getCredentialsCount() - 1).getName());
        }
        return count;
    }

    private AccessExportResponse page(boolean users, String after) {
        return calls.call(
                Method.ACCESS_EXPORT,
                AccessExportRequest.newBuilder().setUsers(users).setAfter(after).build(),
                AccessExportResponse.parser());
    }

    /**
     * Returns an install for each entry of an exported page. Each may be repeated.
     *
     * @throws IllegalArgumentException if the page is malformed
     */
    public List<Supplier<Installed>> installs(ByteBuffer page) {
        try {
            return AccessExportResponse.parseFrom(page).getCredentialsList().stream()
                    .<Supplier<Installed>>map(saved -> () -> install(saved))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("its users and tokens are malformed", e);
        }
    }

    private Installed install(SavedCredential saved) {
        return new Installed(
                saved.hasPasswordHash(),
                saved.getName(),
                calls.call(Method.ACCESS_INSTALL, saved, AccessInstallResponse.parser())
                        .getLeftOut());
    }
}
