package io.hadron.client.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.OlderNodeTexts;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.WarningCause;
import io.hadron.proto.wire.BlockedKey;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.Problem;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.proto.wire.SettingWarning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A reworded text with fields means the same as the text of a released node alone. Never change
 * those texts here.
 */
class CausesTest {
    private static final String REWORDED = "ganz andere Worte";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    DISK_QUOTA | STORAGE_FULL | the namespace a has reached its disk quota of 1GiB | Shorten the retention of streams in the namespace, delete some, or have an administrator raise spec.quota.disk of Namespace/a. Publishing then resumes.
                    NONE | STORAGE_FULL | the disk is full | ''
                    UNKNOWN_ORDER | INVALID_REQUEST | the order is unknown | ''
                    UNFIT_REVISION | INSTANCE_STATE | a/b 0/4: revision 2 has no stage pay | ''
                    NONE | INSTANCE_STATE | a/b 0/4: the stage pay may have had its effect, and revision 2 removes or moves it; resolve it first | ''
                    SELF_REMOVAL | IN_USE | node 2 cannot remove itself | ''
                    TLS | UNAUTHORIZED | this node requires TLS, and the connection is plain | ''
                    NO_TOKEN | UNAUTHORIZED | this cluster requires a token, and the client sent none | Set HADRON_TOKEN or --token-file, or start a session with hadron login.
                    NO_TOKEN | UNAUTHORIZED | the token is unknown | Send the secret alone, without JSON or the word Bearer.
                    NO_TOKEN | FORBIDDEN | anonymous has shown no token | Pass a token with --token or HADRON_TOKEN.
                    """)
    void failures(FailureCause cause, ErrorCode code, String message, String advice) {
        Failure old =
                Failure.newBuilder()
                        .setCode(code.number())
                        .setMessage(message)
                        .setAdvice(advice)
                        .build();
        Failure reworded =
                old.toBuilder()
                        .setMessage(REWORDED)
                        .setAdvice(REWORDED)
                        .setCause(cause.name())
                        .build();

        assertThat(Failures.of(old).why()).isEqualTo(cause);
        assertThat(Failures.of(reworded).why()).isEqualTo(cause);
        assertThat(Failures.of(old.toBuilder().setCause("OF_A_NEWER_NODE").build()).why())
                .isEqualTo(FailureCause.NONE);
    }

    @Test
    void aCauseStaysWithItsCodeWhenAFailureIsWrapped() {
        HadronException full =
                HadronException.of(
                        Fault.of(ErrorCode.STORAGE_FULL, REWORDED), FailureCause.DISK_QUOTA, null);

        assertThat(HadronException.of(full.fault().during("publishing"), full).why())
                .isEqualTo(FailureCause.DISK_QUOTA);
        assertThat(HadronException.of(Fault.of(ErrorCode.ROLLED_BACK, REWORDED), full).why())
                .isEqualTo(FailureCause.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BEHIND_KEY | 0 | | waits since 2026-01-01T00:00:00Z for offset 0
                    BEHIND_KEY | 7 | | key x for offset 9: waits since 2026-01-01T00:00:00Z for offset 7 (its ack is part of transaction 2-0000004f1c, which has not ended)
                    LOCKED | | 2-0000004f1c | its ack is part of transaction 2-0000004f1c, which has not ended
                    UNDECIDED | | 2-0000004f1c | it is delivered if transaction 2-0000004f1c commits
                    UNDECIDED | | | it is delivered if its transaction commits
                    AHEAD | | 2-0000004f1c | not handed out yet: the group's head is 1, 2 records before it; the group waits for transaction 2-0000004f1c
                    """)
    void explanations(String reason, Long blockedBy, String transaction, String text) {
        ExplainResponse.Builder sent = ExplainResponse.newBuilder().setReason(reason).setText(text);
        assertThat(ExplainedMessage.of(sent.build()))
                .isEqualTo(new ExplainedMessage(reason, text, blockedBy, transaction));

        String misleading = "transaction 1-01 for offset 99";
        sent.setText(misleading)
                .setTransaction(
                        transaction == null ? 0 : TransactionIds.parse(transaction).orElseThrow());
        if (blockedBy != null) {
            sent.setBlockedBy(blockedBy);
        }
        assertThat(ExplainedMessage.of(sent.build()))
                .isEqualTo(new ExplainedMessage(reason, misleading, blockedBy, transaction));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CERTIFICATE | '' | listen.tls: the certificate in node.pem expires at 2026-01-01T00:00:00Z.
                    OTHER | '' | listen.tls is not set: the tokens, passwords and records of clients are not encrypted
                    AUDIT_UNWRITTEN | '' | _hadron/audit cannot be written; waiting records: 3
                    ISSUER_WITHOUT_KEYS | corp | Issuer/corp lacks keys: spec.keys has no key for RS256, PS256 or ES256; its tokens do not work
                    ISSUER_WITH_OLD_KEYS | corp | Issuer/corp lacks keys: cannot get the keys of x: y; the known keys stay in use
                    OPEN_ISSUER | ci | Issuer/ci is too wide: x
                    """)
    void warnings(WarningCause cause, String issuer, String text) {
        NodeSecurity node =
                NodeSecurity.newBuilder()
                        .addWarnings(SettingWarning.newBuilder().setText(text))
                        .addWarnings(
                                SettingWarning.newBuilder()
                                        .setText(REWORDED)
                                        .setCause(cause.name())
                                        .setIssuer(issuer))
                        .build();

        assertThat(NodeWarnings.of(node).warnings())
                .containsExactly(
                        new NodeWarnings.Warning(cause, issuer, text, ""),
                        new NodeWarnings.Warning(cause, issuer, REWORDED, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | is due, and waits for a member
                    9000 | member 1 holds it since 1970-01-01T00:00:09Z, attempt 1
                    5000 | member 1 holds it since 1970-01-01T00:00:01Z, attempt 1
                    5000 | member 1 holds it since 1970-01-01T00:00:09Z, attempt 12
                    5000 | waits for redelivery after 2 attempts
                    """)
    void blockedKeys(long stuckSinceMs, String state) {
        BlockedKey.Builder key = BlockedKey.newBuilder().setSinceMs(5_000).setState(state);
        assertThat(OlderNodeTexts.stuckSinceMs(key.build())).isEqualTo(stuckSinceMs);

        key.setState(REWORDED).setStuckSinceMs(stuckSinceMs);
        assertThat(OlderNodeTexts.stuckSinceMs(key.build())).isEqualTo(stuckSinceMs);
    }

    @Test
    void missingObjects() {
        Problem.Builder problem =
                Problem.newBuilder()
                        .setMessage(
                                "Connector/a/b: account names Account/a/c, which does not exist");

        assertThat(OlderNodeTexts.isAboutMissingObject(problem.build())).isTrue();
        assertThat(OlderNodeTexts.isAboutMissingObject(problem.setMissingObject(false).build()))
                .isFalse();
        assertThat(
                        OlderNodeTexts.isAboutMissingObject(
                                problem.setMessage(REWORDED).setMissingObject(true).build()))
                .isTrue();
    }

    @Test
    void gapsInProgress() {
        ProgressPage.Builder page =
                ProgressPage.newBuilder()
                        .addWarnings(
                                "Pipeline/a/b has too many open instances on a/in/0 to list them");
        assertThat(OlderNodeTexts.warned(page.build(), 0)).isEqualTo("Pipeline/a/b");

        page.setWarnings(0, REWORDED).addWarned("Pipeline/a/b");
        assertThat(OlderNodeTexts.warned(page.build(), 0)).isEqualTo("Pipeline/a/b");
    }
}
