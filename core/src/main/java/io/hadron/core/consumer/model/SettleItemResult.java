package io.hadron.core.consumer.model;

/**
 * The result of one {@link SettleItem}.
 *
 * <p>A repeated ack succeeds without effect as long as the delivery has unsettled messages.
 * Afterwards it is stale. Also stale are offsets that were settled by another action, that were
 * taken back (timeout, lost member, seek or retention), or that were never in the delivery.
 *
 * @param applied number of offsets that this call has settled, or that were already acked in the
 *     same delivery
 * @param stale the remaining offsets, which were not changed; if there are any, the wire code is
 *     {@code STALE_DELIVERY}
 * @param locked whether nothing was applied because a transaction has locked some of the messages
 */
public record SettleItemResult(long applied, OffsetRanges stale, boolean locked) {
    public static final SettleItemResult LOCKED =
            new SettleItemResult(0, OffsetRanges.empty(), true);

    public SettleItemResult(long applied, OffsetRanges stale) {
        this(applied, stale, false);
    }

    public boolean isStale() {
        return !stale.isEmpty();
    }
}
