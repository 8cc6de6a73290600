package io.hadron.operations.backup.run;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.CredentialCopies;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Attachment;
import io.hadron.operations.backup.format.AttachmentWriter;
import io.hadron.operations.backup.format.PointWriter;

/** Saves users and tokens, with the hashes of their secrets. */
final class PointAccess {
    private PointAccess() {}

    /** Refuses the flag before the long copy. */
    static void check(SourceCluster source) {
        if (source.format() == 1) {
            throw OperationFailure.failed(
                    "--with-access needs feature level " + FeatureLevel.SURVIVAL,
                    "upgrade all nodes and run hadron cluster upgrade, or leave the flag out");
        }
        ClientTools.of(source.call().admin()).credentials().checkRight();
    }

    /** Call it after the cut, so that the point has no token that was revoked before its time. */
    static Attachment save(Call call, PointWriter writer) {
        CredentialCopies source = ClientTools.of(call.admin()).credentials();
        AttachmentWriter pages =
                writer.attach(new Attachment.Subject(Attachment.Kind.ACCESS, null, ""));
        int users = source.export(true, pages::add);
        int tokens = source.export(false, pages::add);
        return pages.describe(Json.object().put("users", users).put("tokens", tokens));
    }
}
