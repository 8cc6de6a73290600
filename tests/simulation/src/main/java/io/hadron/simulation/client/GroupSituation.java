package io.hadron.simulation.client;

/** The rare situations of a group that takes messages in bulk. */
public enum GroupSituation {
    /** An awaited settlement has confirmed earlier acks for which nobody waited. */
    ACKS_CONFIRMED_LATER,

    /** A new leader has had more first attempts confirmed than are reserved without an entry. */
    WIDE_RESERVATION_DOUBTED
}
