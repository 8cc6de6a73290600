package io.hadron.server.topic;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.TopicInterest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * All subscriptions of the cluster with the same pattern, queue and role. Any thread may read;
 * changes need the lock of {@link InterestTable}.
 */
final class Interest {
    /**
     * @param queue empty = every subscription gets every message
     */
    record Key(String pattern, String queue, boolean responds) {
        static Key of(TopicInterest wire) {
            return new Key(wire.getPattern(), wire.getQueue(), wire.getResponds());
        }

        TopicInterest wire(int members) {
            return TopicInterest.newBuilder()
                    .setPattern(pattern)
                    .setQueue(queue)
                    .setResponds(responds)
                    .setMembers(members)
                    .build();
        }
    }

    /** A subscription on this node, or another node that has one. Exactly one is set. */
    record Member(@Nullable Subscriber local, @Nullable NodeId node) {}

    final Key key;
    final List<Subscriber> local = new CopyOnWriteArrayList<>();
    final Map<NodeId, Integer> remote = new ConcurrentHashMap<>(2);

    Interest(Key key) {
        this.key = key;
    }

    /**
     * Draws one member of these interests, each with the same chance. Returns null if they have
     * none. A local member above its quota is the last choice.
     */
    static @Nullable Member draw(List<Interest> interests, boolean localOnly) {
        Member first = draw(interests, localOnly, false);
        if (first == null || first.local() == null || !first.local().isSlowed()) {
            return first;
        }
        Member other = draw(interests, localOnly, true);
        return other == null ? first : other;
    }

    private static @Nullable Member draw(
            List<Interest> interests, boolean localOnly, boolean skipSlowed) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        Subscriber subscriber = null;
        NodeId node = null;
        int seen = 0;
        for (Interest interest : interests) {
            for (Subscriber each : interest.local) {
                if (!(skipSlowed && each.isSlowed()) && random.nextInt(++seen) == 0) {
                    subscriber = each;
                    node = null;
                }
            }
            for (Map.Entry<NodeId, Integer> each :
                    localOnly ? Set.<Map.Entry<NodeId, Integer>>of() : interest.remote.entrySet()) {
                seen += each.getValue();
                if (random.nextInt(seen) < each.getValue()) {
                    subscriber = null;
                    node = each.getKey();
                }
            }
        }
        return seen == 0 ? null : new Member(subscriber, node);
    }
}
