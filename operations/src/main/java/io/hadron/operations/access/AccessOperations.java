package io.hadron.operations.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.client.admin.NewToken;
import io.hadron.client.admin.Revocation;
import io.hadron.core.model.Names;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.AccessTokens;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages tokens and users. A report of a revocation falls short if a node stays silent. */
public final class AccessOperations {
    private AccessOperations() {}

    public static ObjectNode whoAmI(Call call) {
        return AccessJson.of(call.admin().access().whoAmI());
    }

    /** Creates a token. The field {@code secret} of the answer is its only copy. */
    public static ObjectNode createToken(
            Call call, String name, List<String> roles, @Nullable Duration lifetime) {
        checkNames(name, roles);
        if (lifetime != null && lifetime.compareTo(Duration.ofMillis(1)) < 0) {
            throw OperationFailure.usage(
                    "the token would expire at once", "give it a longer time, such as 90d");
        }
        NewToken made = call.admin().access().createToken(name, roles, lifetime);
        return AccessJson.of(made.token()).put("secret", made.secret());
    }

    public static List<ObjectNode> tokens(Call call) {
        return call.admin().access().tokens().stream().map(AccessJson::of).toList();
    }

    public static Report<ObjectNode> revokeToken(Call call, String name) {
        checkName(name);
        return report(name, call.admin().access().revokeToken(name));
    }

    public static ObjectNode createUser(
            Call call, String name, String password, List<String> roles) {
        checkNames(name, roles);
        return AccessJson.of(call.admin().access().createUser(name, password, roles));
    }

    public static List<ObjectNode> users(Call call) {
        return call.admin().access().users().stream().map(AccessJson::of).toList();
    }

    public static Report<ObjectNode> setPassword(Call call, String name, String password) {
        checkName(name);
        return report(name, call.admin().access().setPassword(name, password));
    }

    /** Changes the caller's own password. */
    public static Report<ObjectNode> changePassword(
            Call call, String oldPassword, String password) {
        AccessAdmin access = call.admin().access();
        return report(
                access.whoAmI().id().replaceFirst("^user:", ""),
                access.changePassword(oldPassword, password));
    }

    public static Report<ObjectNode> deleteUser(Call call, String name) {
        checkName(name);
        return report(name, call.admin().access().deleteUser(name));
    }

    /** Refuses a name that breaks the rules, or that is a secret: names appear in the audit. */
    public static void checkName(String name) {
        if (AccessTokens.isDrawn(name)) {
            throw OperationFailure.usage(
                    "a secret was given in place of a name",
                    "hadron whoami with that token shows its name");
        }
        ObjectNames.check("name", name, Names.objectProblem(name));
    }

    private static void checkNames(String name, List<String> roles) {
        checkName(name);
        roles.forEach(AccessOperations::checkName);
    }

    /** Describes the end of the access of a token, a user or a session. */
    public static Report<ObjectNode> report(String name, Revocation revocation) {
        List<String> silent = revocation.silentNodes();
        ObjectNode node = Json.object().put("name", name);
        silent.forEach(node.putArray("silentNodes")::add);
        String until =
                revocation.maxStale().isZero()
                        ? "until it reaches the cluster again"
                        : "for up to " + Figures.age(revocation.maxStale().toMillis());
        return Report.of(node)
                .withNoteIf(
                        !silent.isEmpty(),
                        "warning: the change is stored, but these nodes did not confirm it: "
                                + String.join(", ", silent)
                                + ". A node that runs but is cut off grants the old access "
                                + until
                                + ". Stop it if that is too long; see hadron node list.")
                .withShortfallIf(!silent.isEmpty(), FailureKind.UNAVAILABLE);
    }
}
