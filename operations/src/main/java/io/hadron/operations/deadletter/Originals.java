package io.hadron.operations.deadletter;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Finds the complete original of a dead letter that contains only a part of it. */
final class Originals {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Long waits for a whole batch of letters would outlast their leases. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(3);

    private static final String LOST = DeadLetters.PREFIX + "lost";
    private static final String TRUNCATED = DeadLetters.PREFIX + "truncated";

    private final HadronClient client;
    private final Allowance allowance;
    private boolean tierIsLate;

    Originals(HadronClient client, Allowance allowance) {
        this.allowance = allowance;
        this.client = client;
    }

    /**
     * Returns the message to send back: the dead letter or its original; null = neither is
     * complete.
     *
     * @throws HadronException if the original cannot be read now, but may still exist
     */
    @Nullable Message wholeOf(Message letter) {
        // A read at a removed offset would wait for the next record, and there may be none.
        if (letter.header(LOST) != null) {
            return null;
        }
        return isWhole(letter) ? letter : originalOf(letter);
    }

    static boolean isWhole(Message letter) {
        return letter.header(LOST) == null && letter.header(TRUNCATED) == null;
    }

    private @Nullable Message originalOf(Message letter) {
        String stream = letter.header(DeadLetters.STREAM);
        String partition = letter.header(DeadLetters.PARTITION);
        String offset = letter.header(DeadLetters.OFFSET);
        if (stream == null || partition == null || offset == null) {
            return null;
        }
        try (Reader reader =
                allowance
                        .reader(client, stream)
                        .partitions(Integer.parseInt(partition))
                        .from(StartAt.offset(Long.parseLong(offset)))
                        .open()) {
            Duration patience = tierIsLate ? SHORT_PATIENCE : PATIENCE;
            Message found = reader.poll(patience);
            String cause = reader.waitsFor();
            tierIsLate = cause != null;
            if (found == null && !reader.caughtUp()) {
                throw HadronException.of(
                        Fault.of(
                                ErrorCode.UNAVAILABLE,
                                "the original on "
                                        + stream
                                        + "/"
                                        + partition
                                        + " did not arrive within "
                                        + patience.toSeconds()
                                        + " s"
                                        + (cause == null ? "" : ": " + cause)));
            }
            // If the stream was deleted and created again, the offset belongs to another message.
            return found != null
                            && found.offset() == Long.parseLong(offset)
                            && (found.timestamp() < 0
                                    ? "-1".equals(letter.header(DeadLetters.TIMESTAMP))
                                    : found.timestamp() == DeadLetters.originalTimestamp(letter))
                    ? found
                    : null;
        } catch (NumberFormatException e) {
            return null;
        } catch (HadronException e) {
            if (e.retryable()
                    || e.code() == ErrorCode.STORAGE_DAMAGED
                    || e.code() == ErrorCode.FORBIDDEN
                    || e.code() == ErrorCode.RECORD_TOO_LARGE) {
                throw e;
            }
            return null;
        }
    }
}
