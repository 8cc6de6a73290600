package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.Call;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Redrives the letters of a pipeline by reopening their instances. A letter that is published again
 * starts a new instance, whose stages all run again.
 */
final class InstanceReopener {
    private static final Pattern INSTANCE =
            Pattern.compile(".*/([0-9]{1,9}/[0-9]{1,18})(?:#([0-9]{1,9}))?");
    static final String NEW_KEYS =
            "runs all stages again (with new idempotency keys if the letter is from below feature level 20)";

    private final Call call;
    private final LetterOwner owner;
    private boolean tooOld;

    enum Result {
        REOPENED,
        /** The instance has gone on since the letter was written. */
        OUTDATED,
        /** The cluster cannot reopen instances yet. */
        UNSUPPORTED
    }

    InstanceReopener(Call call, LetterOwner owner) {
        this.call = call;
        this.owner = owner;
    }

    /** Throws if the letter must be kept. */
    Result reopen(Message letter) {
        if (tooOld) {
            return Result.UNSUPPORTED;
        }
        Matcher name = INSTANCE.matcher(String.valueOf(letter.header(ReservedHeaders.INSTANCE)));
        InstanceInfo info = name.matches() ? find(name.group(1), letter) : null;
        if (info == null) {
            throw LetterSender.refused(
                    "the pipeline's history no longer has its instance, and a new instance "
                            + NEW_KEYS
                            + "; to start one anyway, add --to "
                            + owner.source());
        }
        int run = name.group(2) == null ? 1 : Integer.parseInt(name.group(2));
        if (info.run() != run || !info.state().equals("DEAD_LETTERED")) {
            call.say(
                    LetterSender.nameOf(letter)
                            + " needs no redrive: the instance "
                            + info.id()
                            + " was redriven or rerun before, and is "
                            + info.state());
            return Result.OUTDATED;
        }
        try {
            call.admin().pipelines().redrive(owner.fullName(), info.id() + "#" + run);
            return Result.REOPENED;
        } catch (HadronException e) {
            if (e.code() != ErrorCode.NOT_AVAILABLE_YET) {
                throw e;
            }
            tooOld = true;
            call.say("A redrive keeps the idempotency keys only after: hadron cluster upgrade");
            return Result.UNSUPPORTED;
        }
    }

    private @Nullable InstanceInfo find(String id, Message letter) {
        try {
            InstanceDetails details = call.admin().pipelines().details(owner.fullName(), id);
            Instant time = details.eventTime();
            // If the input was deleted and created again, the offset belongs to another event.
            return time == null || time.toEpochMilli() == DeadLetters.originalTimestamp(letter)
                    ? details.info()
                    : null;
        } catch (HadronException.NotFound e) {
            return null;
        }
    }
}
