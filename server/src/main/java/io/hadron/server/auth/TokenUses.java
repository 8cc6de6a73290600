package io.hadron.server.auth;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Collects the uses of tokens, and stores each at most once an hour. No caller waits for it.
 * Thread-safe.
 */
public final class TokenUses {
    private static final int MAX_BATCH = 2_000;
    private static final long PAUSE_MS = 2_000;

    private final Supplier<AccessView> access;
    private final CommandSender sender;
    private final Clocks clocks;
    private final Set<TokenHash> used = ConcurrentHashMap.newKeySet();
    private CompletableFuture<?> sending = CompletableFuture.completedFuture(true);
    private long nextMs = Long.MIN_VALUE;

    public TokenUses(Supplier<AccessView> access, CommandSender sender, Clocks clocks) {
        this.access = access;
        this.sender = sender;
        this.clocks = clocks;
    }

    public void note(Proof proof) {
        if (proof instanceof Proof.Token(TokenInfo token) && isDue(token.hash())) {
            used.add(token.hash());
        }
    }

    /** Sends the uses that the metadata does not show yet, so a lost command is repeated. */
    public synchronized void flush() {
        long now = clocks.steadyMs().getAsLong();
        if (now < nextMs || !sending.isDone()) {
            return;
        }
        used.removeIf(hash -> !isDue(hash));
        if (!used.isEmpty()) {
            nextMs = now + PAUSE_MS;
            List<TokenHash> batch = used.stream().limit(MAX_BATCH).toList();
            sending =
                    sender.submit(new AccessCommand.NoteTokenUse(batch, clocks.wall().millis()))
                            .toCompletableFuture();
        }
    }

    private boolean isDue(TokenHash hash) {
        TokenInfo token = access.get().token(hash);
        return token != null && token.isUseDue(clocks.wall().millis());
    }
}
