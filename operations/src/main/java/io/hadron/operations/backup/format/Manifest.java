package io.hadron.operations.backup.format;

import java.time.Instant;
import java.util.List;

/**
 * The file that makes a point exist. Its checksum covers the point's packs and all earlier points
 * of the chain.
 *
 * @param streams the number of saved streams, without those of connectors, jobs and plugins
 * @param size the bytes of this file
 */
public record Manifest(
        Lineage lineage,
        Instant time,
        int streams,
        List<Pack> packs,
        String sha256,
        int size,
        Coverage coverage) {
    public Manifest {
        packs = List.copyOf(packs);
    }

    /**
     * The place of a point. Points count from 1 through all chains of a destination.
     *
     * @param chain the number of the chain's full point
     * @param parent the checksum of the manifest before; empty for a full point
     */
    public record Lineage(String cluster, long chain, long point, String parent) {}

    public String cluster() {
        return lineage.cluster();
    }

    public long point() {
        return lineage.point();
    }

    public boolean full() {
        return lineage.chain() == lineage.point();
    }

    public String file() {
        return FileName.manifest(lineage.chain(), lineage.point());
    }

    /** Returns the size of the files that this point has added. */
    public long bytes() {
        return size + packs.stream().mapToLong(Pack::size).sum();
    }

    /** Returns the row that {@code run} and {@code list} print. */
    public BackupPoint row() {
        return new BackupPoint(
                point(),
                time,
                full(),
                bytes(),
                streams,
                coverage.manifestFormat(),
                coverage.featureLevel(),
                coverage.instances(),
                coverage.heldMs(),
                coverage.missing());
    }
}
