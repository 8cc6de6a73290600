package io.hadron.client.internal.net;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.WarningCause;
import io.hadron.proto.wire.BlockedKey;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Problem;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.proto.wire.SettingWarning;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Supplies the fields that older nodes do not send, from their sentences. A field that was sent
 * always wins. These are the client's only patterns on Hadron's own sentences; they describe
 * released versions, and never change.
 */
public final class OlderNodeTexts {
    /** Finds the last match: the text may begin with a key, which can imitate the rest. */
    private static final Pattern AWAITED = Pattern.compile("(?s)^.* for offset ([0-9]{1,18})");

    private static final Pattern TRANSACTION = Pattern.compile("transaction ([0-9]+-[0-9a-f]+)");
    private static final Pattern FIRST_ATTEMPT =
            Pattern.compile("holds it since (\\S+), attempt 1$");
    private static final Pattern CERTIFICATE = Pattern.compile("[a-z]+\\.tls: ");
    private static final Pattern ISSUER =
            Pattern.compile("Issuer/(\\S+) (lacks keys|is too wide): ");
    private static final Pattern TOKEN_ADVICE =
            Pattern.compile("Set HADRON_TOKEN |Pass a token with --token |Send the secret alone, ");

    private OlderNodeTexts() {}

    static FailureCause causeOf(Failure failure) {
        if (!failure.getCause().isEmpty()) {
            return FailureCause.of(failure.getCause());
        }
        ErrorCode code = ErrorCode.of(failure.getCode());
        String message = failure.getMessage();
        if (code == ErrorCode.STORAGE_FULL && failure.getAdvice().contains("spec.quota.disk")) {
            return FailureCause.DISK_QUOTA;
        } else if (code == ErrorCode.INVALID_REQUEST && message.equals("the order is unknown")) {
            return FailureCause.UNKNOWN_ORDER;
        } else if (code == ErrorCode.INSTANCE_STATE && message.contains(": revision ")) {
            return FailureCause.UNFIT_REVISION;
        } else if (code == ErrorCode.IN_USE && message.endsWith(" cannot remove itself")) {
            return FailureCause.SELF_REMOVAL;
        } else if (message.startsWith("this node requires TLS")) {
            return FailureCause.TLS;
        }
        return TOKEN_ADVICE.matcher(failure.getAdvice()).lookingAt()
                ? FailureCause.NO_TOKEN
                : FailureCause.NONE;
    }

    public static ExplainResponse completed(ExplainResponse response) {
        if (response.hasTransaction()) {
            return response;
        }
        boolean behindKey = response.getReason().equals("BEHIND_KEY");
        Matcher found = (behindKey ? AWAITED : TRANSACTION).matcher(response.getText());
        if (!found.find()) {
            return response;
        }
        return behindKey
                ? response.toBuilder().setBlockedBy(Long.parseLong(found.group(1))).build()
                : response.toBuilder()
                        .setTransaction(TransactionIds.parse(found.group(1)).orElse(0))
                        .build();
    }

    public static SettingWarning completed(SettingWarning warning) {
        if (!warning.getCause().isEmpty()) {
            return warning;
        }
        String text = warning.getText();
        SettingWarning.Builder completed = warning.toBuilder();
        WarningCause cause = WarningCause.OTHER;
        Matcher issuer = ISSUER.matcher(text);
        if (issuer.lookingAt()) {
            completed.setIssuer(issuer.group(1));
            if (issuer.group(2).equals("is too wide")) {
                cause = WarningCause.OPEN_ISSUER;
            } else if (text.endsWith("its tokens do not work")) {
                cause = WarningCause.ISSUER_WITHOUT_KEYS;
            } else {
                cause = WarningCause.ISSUER_WITH_OLD_KEYS;
            }
        } else if (CERTIFICATE.matcher(text).lookingAt()) {
            cause = WarningCause.CERTIFICATE;
        } else if (text.startsWith("_hadron/audit")) {
            cause = WarningCause.AUDIT_UNWRITTEN;
        }
        return completed.setCause(cause.name()).build();
    }

    public static long stuckSinceMs(BlockedKey key) {
        if (key.hasStuckSinceMs()) {
            return key.getStuckSinceMs();
        }
        Matcher running = FIRST_ATTEMPT.matcher(key.getState());
        if (running.find()) {
            return Math.max(key.getSinceMs(), Instant.parse(running.group(1)).toEpochMilli());
        }
        return key.getState().startsWith("is due") ? 0 : key.getSinceMs();
    }

    public static boolean isAboutMissingObject(Problem problem) {
        return problem.hasMissingObject()
                ? problem.getMissingObject()
                : problem.getMessage().endsWith("which does not exist");
    }

    /** Returns the object of the warning with this index. */
    public static String warned(ProgressPage page, int index) {
        return index < page.getWarnedCount()
                ? page.getWarned(index)
                : page.getWarnings(index).split(" ", 2)[0];
    }
}
