package io.hadron.server.api.calls;

import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.transaction.TransactionController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Calls shards from virtual threads, and waits for their answers. */
public final class ShardCalls {
    private static final long TIMEOUT_MS = 10_000;

    private ShardCalls() {}

    /** Runs the action on the shard. It answers through the reply, now or later. */
    public static <T> CompletableFuture<T> ask(Shard shard, Consumer<Reply<T>> action) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Reply<T> reply =
                Reply.of(
                        future::complete,
                        failure -> future.completeExceptionally(new RequestFailure(failure)));
        shard.execute(() -> action.accept(reply));
        return future;
    }

    /** Asks a transaction controller, which must lead here. */
    public static <T> CompletableFuture<T> askDesk(
            TransactionController controller, BiConsumer<TransactionDesk, Reply<T>> question) {
        return ask(
                controller.partition().shard(),
                reply -> {
                    TransactionDesk desk = controller.desk();
                    if (desk == null) {
                        reply.fail(controller.partition().notServing());
                    } else {
                        question.accept(desk, reply);
                    }
                });
    }

    /** Waits for all answers. Throws the first failure. */
    public static <T> List<T> await(List<CompletableFuture<T>> questions)
            throws RequestFailure, InterruptedException {
        List<T> answers = new ArrayList<>();
        for (CompletableFuture<T> question : questions) {
            answers.add(await(question));
        }
        return answers;
    }

    public static <T> T await(CompletableFuture<T> question)
            throws RequestFailure, InterruptedException {
        try {
            return question.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestFailure failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw timeout();
        }
    }

    /** Waits for all questions within one time limit, and fails those that are still open. */
    public static void settle(Collection<? extends CompletableFuture<?>> questions)
            throws InterruptedException {
        try {
            CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new))
                    .get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            RequestFailure late = timeout();
            questions.forEach(question -> question.completeExceptionally(late));
        }
    }

    private static RequestFailure timeout() {
        return new RequestFailure(
                ErrorCode.TIMEOUT, "a partition did not answer within " + TIMEOUT_MS + " ms");
    }
}
