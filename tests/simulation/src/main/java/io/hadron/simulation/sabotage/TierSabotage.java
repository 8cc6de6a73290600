package io.hadron.simulation.sabotage;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.node.CommandSender;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.TierBucket;
import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Retention;
import io.hadron.core.tier.PackRef;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.SimBucket;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plants bugs between the tier and its bucket, the controller and the clients. */
public final class TierSabotage {
    private TierSabotage() {}

    public static TierBucket bucket(PlantedBug bug, TierBucket bucket, Life life) {
        return bug == PlantedBug.TIER_UPLOAD_CONFIRMED_EARLY
                ? new WriteBehind(bucket, life, new HashMap<>())
                : bucket;
    }

    public static CommandSender sender(
            PlantedBug bug, CommandSender sender, TierBucket bucket, Set<String> files) {
        if (bug != PlantedBug.TIER_CLEANS_UP_FAILED_COMMIT) {
            return sender;
        }
        return command ->
                sender.submit(command)
                        .thenApply(result -> {
                            if (result instanceof SubmitResult.Unknown
                                    && command instanceof AdvanceTier(var steps)) {
                                steps.forEach(step -> delete(step.next().newest(), bucket, files));
                            }
                            return result;
                        });
    }

    private static void delete(@Nullable PackRef pack, TierBucket bucket, Set<String> files) {
        files.stream()
                .filter(name -> pack != null && name.endsWith(pack.name().toString()))
                .forEach(name -> bucket.delete(name, _ -> {}));
    }

    /** Returns a bucket that keeps the files of the tier's owner in another one. */
    public static TierBucket withOwnerFiles(TierBucket packs, TierBucket owner) {
        return (TierBucket)
                Proxy.newProxyInstance(
                        TierBucket.class.getClassLoader(),
                        new Class<?>[] {TierBucket.class},
                        (_, method, arguments) ->
                                method.invoke(
                                        arguments != null
                                                        && arguments[0]
                                                                .toString()
                                                                .contains("/owner/")
                                                ? owner
                                                : packs,
                                        arguments));
    }

    /** Runs before each check of a partition's retention. */
    public static void retaining(PlantedBug bug, StreamController partition, boolean diskFull) {
        LocalRetention local = partition.spec().retention().local();
        ControlGroup group =
                partition.metadata().controlGroup(new ControlGroupId(partition.log().group()));
        if (bug == PlantedBug.TIER_TRIMS_UNSEEN
                && group != null
                && group.tier() != null
                && group.tier().tierEnd() <= partition.log().committedEnd()) {
            partition.log().trim(group.tier().tierEnd());
        }
        if (local == null || !partition.isServing()) {
            return;
        }
        if (bug == PlantedBug.TIER_FULL_DISK_TRIMS_ALL && diskFull) {
            partition.log().trim(partition.log().committedEnd());
        } else if (bug == PlantedBug.TIER_LOCAL_TIME_DELETES) {
            partition.configure(
                    partition
                            .spec()
                            .withRetention(new Retention(local.time(), null).withLocal(local)));
        }
    }

    /** Returns the failure that a reader gets. */
    public static Failure told(PlantedBug bug, StreamController partition, Failure failure) {
        return bug == PlantedBug.TIER_DAMAGE_IS_DELETION
                        && failure.getCode() == ErrorCode.STORAGE_DAMAGED.number()
                ? failure.toBuilder()
                        .setCode(ErrorCode.OFFSET_OUT_OF_RANGE.number())
                        .setOffset(partition.log().lowMark())
                        .build()
                : failure;
    }

    /** Runs before a member joins its group. */
    public static void joining(PlantedBug bug, ConsumerController consumers, ObjectId group) {
        GroupStatus status =
                bug == PlantedBug.TIER_GROUP_SKIPS_TO_DISK
                        ? consumers.machine().status(group)
                        : null;
        long lowMark = consumers.partition().log().lowMark();
        if (status != null && status.progress().head() < lowMark) {
            GroupOperations.change(
                    consumers,
                    new ConsumerInput.Seek(group, lowMark, true, List.of()),
                    Reply.of(_ -> {}, _ -> {}));
        }
    }

    private record WriteBehind(TierBucket bucket, Life life, Map<String, byte[]> cached)
            implements TierBucket {
        @Override
        public String location() {
            return bucket.location();
        }

        @Override
        public void put(String name, Content content, Consumer<Answer<Boolean>> then) {
            if (!name.endsWith(".pack")) {
                // The probe of conditional writes would notice, and no pack would be uploaded.
                bucket.put(name, content, then);
                return;
            }
            bucket.put(name, content, _ -> {});
            life.after(
                    0,
                    () -> {
                        try {
                            cached.put(name, SimBucket.bytesOf(content));
                            then.accept(new Done<>(true));
                        } catch (IOException e) {
                            then.accept(new Failed<>(e.toString()));
                        }
                    });
        }

        @Override
        public void get(
                String name, long position, ByteBuffer into, Consumer<Answer<Integer>> then) {
            byte[] file = cached.get(name);
            if (file == null) {
                bucket.get(name, position, into, then);
            } else {
                life.after(0, () -> then.accept(SimBucket.fill(file, position, into)));
            }
        }

        @Override
        public void list(
                String folder, String after, int limit, Consumer<Answer<List<Entry>>> then) {
            bucket.list(folder, after, limit, then);
        }

        @Override
        public void delete(String name, Consumer<Answer<String>> then) {
            bucket.delete(name, then);
        }
    }
}
