package io.hadron.spring;

import io.hadron.client.HadronClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Checks that a node answers, and that no listener or stage has failed. Thread-safe. */
final class HealthCheck {
    private static final long PATIENCE_MS = 2_000;

    private final HadronClient client;
    private final Listeners listeners;
    private CompletableFuture<?> question = CompletableFuture.completedFuture(null);

    HealthCheck(HadronClient client, Listeners listeners) {
        this.client = client;
        this.listeners = listeners;
    }

    List<String> problems() {
        List<String> problems = new ArrayList<>(listeners.failures());
        try {
            ask().get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            problems.add(String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            problems.add("no node has answered within " + PATIENCE_MS + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problems.add("the check was interrupted");
        }
        return problems;
    }

    /** The call retries for longer than a probe waits, so probes share it. */
    private synchronized CompletableFuture<?> ask() {
        if (question.isDone()) {
            question =
                    CompletableFuture.runAsync(
                            // A list is filtered, so it needs no right.
                            () -> client.admin().get("Namespace", "", ""),
                            task -> {
                                Thread thread = new Thread(task, "hadron-health");
                                thread.setDaemon(true);
                                thread.start();
                            });
        }
        return question;
    }
}
