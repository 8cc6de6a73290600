package io.hadron.raft.controller;

import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.codec.UnreadableEntryException;
import io.hadron.raft.machine.NewerLevelException;
import io.hadron.storage.MetadataStoreException;
import java.net.BindException;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.protocol.exceptions.ChecksumException;

/** Finds the reason of a failed start in the exceptions of Ratis. */
final class StartFailures {
    private static final int DEEPEST = 20;

    private StartFailures() {}

    static ControllerStartException of(Exception failure, ControllerConfig config) {
        if (failure instanceof ControllerStartException refused) {
            return refused;
        }
        if (failure instanceof NewerLevelException newer) {
            return new ControllerStartException(
                    Reason.NEWER_LEVEL, String.valueOf(newer.getMessage()), newer);
        }
        if (failure instanceof MetadataStoreException unusable) {
            return new ControllerStartException(
                    Reason.DAMAGED, String.valueOf(unusable.getMessage()), unusable);
        }
        Reason reason = reason(failure);
        String what =
                switch (reason) {
                    case ADDRESS_IN_USE ->
                            "cannot listen on "
                                    + config.listen().host()
                                    + ":"
                                    + config.listen().port()
                                    + " (controller.port)";
                    case DAMAGED ->
                            "the controller's log or metadata in "
                                    + config.dir()
                                    + " is damaged; restore a backup, or remove the node and add it"
                                    + " anew";
                    case STORE_MISSING,
                            STORE_EXISTS,
                            FOREIGN_STORE,
                            NEWER_LEVEL,
                            UNFINISHED,
                            FAILED ->
                            "the controller did not start";
                };
        return new ControllerStartException(reason, what + " (" + failure + ")", failure);
    }

    private static Reason reason(Throwable failure) {
        Throwable at = failure;
        for (int depth = 0; at != null && depth < DEEPEST; depth++) {
            if (at instanceof BindException || isNativeBindFailure(at)) {
                return Reason.ADDRESS_IN_USE;
            }
            if (at instanceof ChecksumException
                    || at instanceof CorruptedFileException
                    || at instanceof UnreadableEntryException) {
                return Reason.DAMAGED;
            }
            at = at.getCause();
        }
        return Reason.FAILED;
    }

    /** Netty's native transports throw their own exception instead of {@link BindException}. */
    private static boolean isNativeBindFailure(Throwable failure) {
        String message = failure.getMessage();
        return message != null && message.contains("Address already in use");
    }
}
