package io.hadron.control.tier;

import io.hadron.core.cluster.TierCommand;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.tier.OwnerFiles;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierToken;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of the cluster from changing the tier. Before each upload and deletion, the node
 * itself looks whether the newest token there is its cluster's. Thread-safe.
 */
public final class TierOwner {

    /** The node's data directory. */
    public interface Home {
        Home FIXED =
                new Home() {
                    @Override
                    public boolean isMoved() {
                        return false;
                    }

                    @Override
                    public void settle() {}
                };

        /** True if the directory is a copy of the one in which the node has last used the tier. */
        boolean isMoved();

        /** Makes the present directory the original. */
        void settle();
    }

    private final TierBucket bucket;
    private final TierIdentity identity;
    private final NodeTier.Host host;
    private final TierSettings.Times times;
    private final TokenRounds rounds;
    private volatile Home home = Home.FIXED;
    private long claimsAtStart = -1;

    TierOwner(
            TierBucket bucket,
            TierIdentity identity,
            NodeTier.Host host,
            TierSettings.Times times) {
        this.bucket = bucket;
        this.identity = identity;
        this.host = host;
        this.times = times;
        this.rounds = new TokenRounds(this, bucket, host, times.sweepMs());
    }

    public void livesIn(Home directory) {
        home = directory;
    }

    /** Call it about once a second, after the node has registered. */
    public void tick(boolean leadsController) {
        settleAfterClaim();
        if (leadsController && isInUse() && identity.exists()) {
            rounds.tick(home.isMoved());
        } else {
            rounds.rest();
        }
    }

    private synchronized void settleAfterClaim() {
        long claims = TierToken.claimsIn(token().number());
        claimsAtStart = claimsAtStart < 0 ? claims : claimsAtStart;
        if (home.isMoved() && (claims > claimsAtStart || !identity.exists())) {
            home.settle();
        }
    }

    private boolean isInUse() {
        return host.metadata().get().featureLevel() >= FeatureLevel.EVIDENCE;
    }

    TierToken token() {
        return host.metadata().get().tierToken();
    }

    UUID cluster() {
        return Objects.requireNonNull(host.metadata().get().clusterId());
    }

    FolderPass pass(Consumer<String> failed) {
        return new FolderPass(bucket, identity, OwnerFiles.folder(cluster()), failed);
    }

    /** Lists the tokens from this number on, and the objections. */
    void look(long number, Consumer<OwnerFiles> then, Consumer<String> failed) {
        String after = number == 0 ? "" : OwnerFiles.token(cluster(), number - 1);
        pass(failed)
                .list(
                        after,
                        page -> then.accept(new OwnerFiles(cluster(), FolderPass.names(page))));
    }

    /** Answers null if this cluster may upload, and otherwise with the obstacle. */
    public void checkUpload(Consumer<@Nullable TierProblem> then) {
        if (isInUse()) {
            checkUpload(then, true);
        } else {
            then.accept(null);
        }
    }

    private void checkUpload(Consumer<@Nullable TierProblem> then, boolean patient) {
        TierProblem foreign =
                TierProblem.behind("another copy of this cluster owns the tier; see hadron doctor");
        if (token().yielded()) {
            then.accept(foreign);
            return;
        }
        look(
                token().number(),
                files -> {
                    if (files.newest() <= token().number()) {
                        then.accept(null);
                    } else if (patient) {
                        // The token may be this cluster's own, of which this node has not heard
                        // yet.
                        host.timer().accept(times.retryMs(), () -> checkUpload(then, false));
                    } else {
                        then.accept(foreign);
                    }
                },
                what -> then.accept(TierProblem.unreachable(what)));
    }

    /** Runs a deletion once it is certain that no other copy of the cluster uses the tier. */
    void awaitDeletion(Runnable deletion, Consumer<String> failed) {
        TierToken token = token();
        Runnable again =
                () -> host.timer().accept(times.sweepMs(), () -> awaitDeletion(deletion, failed));
        if (!isInUse()) {
            deletion.run();
        } else if (!token.allowsDeletions() || home.isMoved()) {
            again.run();
        } else {
            look(
                    token.number(),
                    files ->
                            (files.newest() > token().number()
                                                    || files.hasObjectionTo(token.number())
                                            ? again
                                            : deletion)
                                    .run(),
                    failed);
        }
    }

    /** Makes this cluster the owner. Answers null, or with the cause of a failure. */
    public void claim(Consumer<@Nullable String> then) {
        pass(then)
                .checkIdentity(() ->
                        look(
                                token().number(),
                                files ->
                                        rounds.submit(
                                                new TierCommand.SetToken(
                                                        TierToken.claimAfter(
                                                                Math.max(
                                                                        files.newest(),
                                                                        token().number())),
                                                        host.random().getAsLong()),
                                                () -> then.accept(null),
                                                then),
                                then));
    }

    /** Returns why an operator must say which cluster owns the tier, or null. */
    public @Nullable String dispute(NodeId self) {
        if (!isInUse()) {
            return null;
        }
        if (token().yielded()) {
            return bucket.location()
                    + " has a token that this cluster does not know, so this cluster neither uploads nor deletes there";
        }
        if (rounds.isObjected()) {
            return "a copy of this cluster uses "
                    + bucket.location()
                    + " too, so nothing is deleted there";
        }
        return home.isMoved()
                ? "node "
                        + self
                        + " runs on a copy of its data directory, so it deletes nothing in "
                        + bucket.location()
                : null;
    }

    /** Returns why the rounds that deletions wait for do not pass, or null. */
    public @Nullable String obstacle() {
        return token().probation() > 0 ? rounds.failure() : null;
    }
}
