package io.hadron.core.consumer;

import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import java.util.Random;
import java.util.TreeMap;

/** Draws the verdicts of members, some of them for offsets that the member does not hold. */
final class RandomVerdicts {
    private final Random random;
    private final TreeMap<Long, Integer> extended = new TreeMap<>();

    RandomVerdicts(Random random) {
        this.random = random;
    }

    SettleItem item(DeliveryToken token, OffsetRanges held) {
        OffsetRanges.Builder picked = OffsetRanges.builder();
        boolean all = random.nextBoolean();
        for (int i = 0; i < held.size(); i++) {
            for (long o = held.from(i); o < held.to(i); o++) {
                if (all || random.nextBoolean()) {
                    picked.add(o);
                }
            }
        }
        OffsetRanges ranges =
                random.nextInt(15) == 0 || picked.isEmpty() ? some(0) : picked.build();
        long delay =
                random.nextInt(3) == 0
                        ? SettleItem.BACKOFF
                        : random.nextInt(random.nextInt(3) == 0 ? 6_000 : 300);
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4, 5 -> SettleItem.ack(token, ranges);
            case 6, 7, 8 -> SettleItem.nack(token, ranges, delay);
            case 9 -> SettleItem.reject(token, ranges, "no good");
            case 10, 11 -> SettleItem.take(token, ranges, random.nextBoolean());
            case 12 -> new SettleItem(token, SettleItem.SettleAction.SPARE, ranges, delay, "");
            case 13 -> new SettleItem(token, SettleItem.SettleAction.RETURN, ranges, 0, "");
            default ->
                    extended.merge(token.number(), 1, Integer::sum) > 6
                            ? SettleItem.ack(token, ranges)
                            : SettleItem.extend(token, ranges, delay);
        };
    }

    OffsetRanges some(long from) {
        long start = from + random.nextInt(10);
        return OffsetRanges.builder()
                .add(start, start + 1 + random.nextInt(3))
                .add(start + 5)
                .build();
    }

    void forget() {
        extended.clear();
    }
}
