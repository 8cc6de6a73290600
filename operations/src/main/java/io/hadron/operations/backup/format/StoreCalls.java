package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.StoreSettingsException;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Turns the failures of a store, or of a task, into the failures of a command. */
public final class StoreCalls {
    /** A call to a store, with a result. */
    public interface Question<T> {
        T ask() throws IOException;
    }

    /** A call to a store. */
    public interface Order {
        void give() throws IOException;
    }

    private StoreCalls() {}

    public static <T> T get(Question<T> question) {
        try {
            return question.ask();
        } catch (IOException | StoreSettingsException e) {
            throw failure(e);
        }
    }

    public static void run(Order order) {
        try {
            order.give();
        } catch (IOException | StoreSettingsException e) {
            throw failure(e);
        }
    }

    /** Returns the result of a task, or throws its failure. */
    public static <T> T await(Future<T> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OperationFailure(
                    FailureKind.FAILED, "the command was interrupted", "run it again", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        }
    }

    public static OperationFailure failure(Exception e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof StoreSettingsException wrong) {
            return OperationFailure.usage(message, wrong.advice());
        }
        return e instanceof ObjectStore.Taken
                ? new OperationFailure(
                        FailureKind.CONFLICT,
                        message,
                        "let one hadron backup run write to a destination at a time",
                        e)
                : new OperationFailure(
                        FailureKind.FAILED,
                        message,
                        "check the destination, and repeat the command",
                        e);
    }
}
