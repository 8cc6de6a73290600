package io.hadron.harness.access;

import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** Repeats a login on many threads, and counts the answers. */
public final class LoginFlood implements AutoCloseable {
    /** Leaves processor time for the nodes, which share the machine. */
    private static final long PAUSE_MS_PER_THREAD = 10;

    private static final int FREE_ATTEMPTS = 5;
    private static final int SHORT_DELAYS = 8;
    private static final int DELAY_SECONDS = 2;

    private final Map<Greeting, Integer> answers = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean going = true;

    public LoginFlood(int parallel, Callable<Greeting> login) {
        for (int i = 0; i < parallel; i++) {
            threads.add(
                    Thread.ofPlatform()
                            .name("login-" + i)
                            .daemon()
                            .start(() -> repeat(login, parallel * PAUSE_MS_PER_THREAD)));
        }
    }

    /** Returns how many wrong passwords of one address a node may check in this time. */
    public static long allowance(int parallel, Duration time) {
        // Attempts that arrive before the fifth has failed are not delayed.
        return FREE_ATTEMPTS + parallel + SHORT_DELAYS + time.toSeconds() / DELAY_SECONDS;
    }

    private void repeat(Callable<Greeting> login, long pauseMs) {
        while (going) {
            try {
                answers.merge(login.call(), 1, Integer::sum);
                Thread.sleep(pauseMs);
            } catch (Exception e) {
                answers.merge(
                        new Greeting(ErrorCode.CONNECTION_LOST, e.toString()), 1, Integer::sum);
                return;
            }
        }
    }

    public int count(ErrorCode code) {
        return answers.entrySet().stream()
                .filter(entry -> entry.getKey().code() == code)
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    public List<Greeting> answers() {
        return List.copyOf(answers.keySet());
    }

    @Override
    public void close() throws InterruptedException {
        going = false;
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
