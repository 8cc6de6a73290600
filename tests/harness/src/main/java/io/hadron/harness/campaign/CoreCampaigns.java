package io.hadron.harness.campaign;

import java.util.List;
import java.util.stream.Stream;

/**
 * The campaigns of {@code --core}: one for each kind of fault, one for each kind of durable state,
 * and the simulations. A new kind gets a line here, and all must end within 75 minutes.
 */
final class CoreCampaigns {
    private static final List<String> FAULTS =
            List.of(
                    "F01", // a killed leader
                    "F31", // kills during a start or a stop
                    "F06", // a frozen node
                    "F05", // a network partition
                    "F87", // lossy and slow links
                    "F20", // a power cut
                    "F22", // a crashed machine that had not synced
                    "F24", // a flipped bit
                    "F25", // a journal that is cut short or gone
                    "F32", // a torn write
                    "F26", // a failed sync
                    "F27", // a full disk
                    "F28", // a stalled disk
                    "F29", // an empty disk
                    "F30", // an old image of a disk
                    "F85", // wrong clocks
                    "F40", // a lost leader of the cluster controller
                    "F125", // votes that cannot be stored
                    "F44", // nodes that come and go
                    "F115", // a minority that is lost for good
                    "F114", // a majority that is lost for good
                    "F98", // wrong and expired certificates
                    "F124", // an upgrade and a downgrade
                    "containers-F121"); // faults of containers

    /** Every scenario also checks records and the progress of a group. */
    private static final List<String> STATES =
            List.of(
                    "F48", // the metadata
                    "F66", // transactions
                    "F75", // the ids of an out table
                    "F109", // open workflows
                    "F104", // the progress of connectors
                    "F96", // tokens
                    "F111", // backups
                    "F113", // mirrors
                    "F266", // Kafka's producers and transactions
                    "LostOffsetsTest", // the offsets of Kafka's groups
                    "CompactedClusterTest", // compacted streams
                    "EveryTieredCellTest"); // the tier

    /** The simulations also cover schedules, loops and dormant partitions. */
    static final List<String> NAMES =
            Stream.of(FAULTS, STATES, List.of("simulations")).flatMap(List::stream).toList();

    private CoreCampaigns() {}
}
