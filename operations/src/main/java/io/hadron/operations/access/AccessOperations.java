package io.hadron.operations.access;

import io.hadron.client.admin.AccessAdmin;
import io.hadron.client.admin.NewToken;
import io.hadron.client.admin.Revocation;
import io.hadron.core.model.Names;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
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

    public static CallerDetails whoAmI(Call call) {
        return CallerDetails.of(call.admin().access().whoAmI());
    }

    /** Creates a token. The field {@code secret} of the answer is its only copy. */
    public static CreatedToken createToken(
            Call call, String name, List<String> roles, @Nullable Duration lifetime) {
        checkNames(name, roles);
        if (lifetime != null && lifetime.compareTo(Duration.ofMillis(1)) < 0) {
            throw OperationFailure.usage(
                    "the token would expire at once", "give it a longer time, such as 90d");
        }
        NewToken made = call.admin().access().createToken(name, roles, lifetime);
        return new CreatedToken(TokenRow.of(made.token()), made.secret());
    }

    public static List<TokenRow> tokens(Call call) {
        return call.admin().access().tokens().stream().map(TokenRow::of).toList();
    }

    public static Report<RevocationResult> revokeToken(Call call, String name) {
        checkName(name);
        return report(name, call.admin().access().revokeToken(name));
    }

    public static UserRow createUser(Call call, String name, String password, List<String> roles) {
        checkNames(name, roles);
        return UserRow.of(call.admin().access().createUser(name, password, roles));
    }

    public static List<UserRow> users(Call call) {
        return call.admin().access().users().stream().map(UserRow::of).toList();
    }

    public static Report<RevocationResult> setPassword(Call call, String name, String password) {
        checkName(name);
        return report(name, call.admin().access().setPassword(name, password));
    }

    /** Changes the caller's own password. */
    public static Report<RevocationResult> changePassword(
            Call call, String oldPassword, String password) {
        AccessAdmin access = call.admin().access();
        return report(
                access.whoAmI().id().replaceFirst("^user:", ""),
                access.changePassword(oldPassword, password));
    }

    public static Report<RevocationResult> deleteUser(Call call, String name) {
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
    public static Report<RevocationResult> report(String name, Revocation revocation) {
        List<String> silent = revocation.silentNodes();
        String until =
                revocation.maxStale().isZero()
                        ? "until it reaches the cluster again"
                        : "for up to " + Figures.age(revocation.maxStale().toMillis());
        return Report.of(new RevocationResult(name, silent))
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
