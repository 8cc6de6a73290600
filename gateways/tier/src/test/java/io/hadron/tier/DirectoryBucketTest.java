package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.BlockingBucket.failure;
import static io.hadron.tier.BlockingBucket.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.tier.TierBucket.Answer;
import io.hadron.control.tier.TierBucket.Done;
import io.hadron.control.tier.TierBucket.Entry;
import io.hadron.control.tier.TierBucket.Failed;
import io.hadron.launch.FileTrees;
import io.hadron.objectstore.SharedDirectoryStore;
import io.hadron.tier.BlockingBucket.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryBucketTest extends BucketContract {
    @TempDir private Path root;

    @Override
    BlockingBucket open() {
        return open(root);
    }

    private static BlockingBucket open(Path directory) {
        return BlockingBucket.open(directory.toString(), "", Path.of(""), Map.of());
    }

    @Test
    void anEmptyMountPointStaysEmptyAndFailsEachRequest() throws IOException {
        FileTrees.delete(root.resolve("c"));
        assertThat(
                        List.<Answer<?>>of(
                                bucket.put("c/s/0/a"),
                                bucket.get("c/s/0/a"),
                                bucket.list("c/s/", "", 9),
                                bucket.delete("c/s/0/a"),
                                open(root.resolve("absent")).put("c/identity"),
                                open(root.resolve("absent")).get("c/identity")))
                .allSatisfy(
                        answer -> assertThat(failure(answer)).contains(root.toString(), "mounted"));
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void aNewFolderIsAsOpenAsItsParent() throws IOException {
        var shared = PosixFilePermissions.fromString("rwxrwx---");
        Files.setPosixFilePermissions(root.resolve("c"), shared);
        bucket.put("c/open/0/a");

        assertThat(Files.getPosixFilePermissions(root.resolve("c/open/0"))).isEqualTo(shared);
    }

    @Test
    void nodesWriteAndDeleteInOneFolderAtOnce() {
        var nodes =
                IntStream.range(0, 4)
                        .mapToObj(node ->
                                CompletableFuture.supplyAsync(
                                        () -> churn("c/s/0/" + node), Thread::startVirtualThread))
                        .toList();
        assertThat(nodes).map(CompletableFuture::join).containsOnlyOnce(true);
        assertThat(root.resolve("c").toFile().list()).containsExactlyInAnyOrder("identity", "t");
    }

    /** Returns whether this node got the name that all of them want. */
    private boolean churn(String name) {
        try (BlockingBucket own = open()) {
            boolean won = value(own.put("c/t/0/same"));
            for (int round = 0; round < 25; round++) {
                assertThat(value(own.put(name))).isTrue();
                assertThat(value(own.list("c/s/", "", 9))).map(Entry::name).contains(name);
                value(own.delete(name));
            }
            return won;
        }
    }

    @Test
    void onlyAnOldUnfinishedUploadIsRemoved() throws IOException {
        Path running = Files.createFile(root.resolve("c/.hadron-upload-1"));
        Path killed = Files.createFile(root.resolve("c/.hadron-upload-2"));
        Files.setLastModifiedTime(killed, FileTime.fromMillis(0));
        value(bucket.put("c/s/0/a"));
        assertThat(running).exists();
        assertThat(killed).doesNotExist();
        assertThat(value(bucket.list("c/", "", 9)))
                .map(Entry::name)
                .containsExactly("c/identity", "c/s/0/a");
    }

    /** Like a hung mount, the store ignores interrupts. */
    private BlockingBucket hangingUntil(
            CompletableFuture<?> back, AtomicInteger waiting, Duration patience) {
        StoreAccess access =
                () -> {
                    waiting.incrementAndGet();
                    var _ = back.join();
                    var _ = Thread.interrupted();
                    return new SharedDirectoryStore(root);
                };
        return new BlockingBucket(new StoreBucket("share", access, patience));
    }

    @Test
    void aHungMountIsReportedHoldsFewThreadsAndRecovers() {
        var back = new CompletableFuture<Void>();
        var waiting = new AtomicInteger();
        List<Answer<Integer>> answers = new CopyOnWriteArrayList<>();
        ByteBuffer into = ByteBuffer.allocate(8);
        int asked = 0;
        try (BlockingBucket share = hangingUntil(back, waiting, Duration.ofMillis(300))) {
            while (waiting.get() < Requests.MOST_HUNG) {
                for (int i = 0; i < Requests.MOST_HUNG; i++, asked++) {
                    share.bucket().get("c/identity", 0, into, answers::add);
                }
                int all = asked;
                until(() -> answers.size() == all);
            }
            int threads = waiting.get();
            assertThat(failure(share.get("c/identity"))).contains("share has not answered");
            assertThat(waiting).hasValue(threads);

            back.complete(null);
            until(() -> share.get("c/identity") instanceof Done);
        }
        assertThat(answers).hasSize(asked).hasOnlyElementsOfType(Failed.class);
        assertThat(into.getLong()).isZero();
    }

    @Test
    void noUploadWaitsBehindReadsAndAStopWaitsForNothing() {
        var back = new CompletableFuture<Void>();
        var waiting = new AtomicInteger();
        var upload = new CompletableFuture<Answer<Boolean>>();
        BlockingBucket share = hangingUntil(back, waiting, Duration.ofDays(1));
        for (int i = 0; i < 64; i++) {
            share.bucket().get("c/identity", 0, ByteBuffer.allocate(1), _ -> {});
        }
        share.bucket().put("gone/s/0/a", new Bytes(new byte[1]), upload::complete);
        until(() -> waiting.get() == 65);
        share.close();
        assertThat(failure(upload.join())).contains("stopping");
        assertThat(failure(share.get("c/identity"))).contains("stopping");
        back.complete(null);
    }
}
