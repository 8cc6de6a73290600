package io.hadron.raft.host;

import io.hadron.raft.disk.ControllerDirectory;
import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Stores the term and the vote in place of Ratis, in the same file and format.
 *
 * <p>Ratis does not sync the folder, so a power cut could take a vote back. On a full disk it
 * replaces the file by an empty one. Its elections write without the server's lock (RATIS-2761), so
 * an older term could overwrite a newer vote.
 */
final class VoteFile implements RaftStorageMetadataFile {
    private final RaftServer.Division division;
    private final RaftInside inside;
    private final ControllerDirectory directory;

    VoteFile(RaftServer.Division division, RaftInside inside, ControllerDirectory directory) {
        this.division = division;
        this.inside = inside;
        this.directory = directory;
    }

    @Override
    public RaftStorageMetadata getMetadata() {
        return inside.vote();
    }

    /** Stores the present values, since an election has read its argument without the lock. */
    @Override
    public void persist(RaftStorageMetadata outdated) throws IOException {
        synchronized (division) {
            RaftStorageMetadata now = inside.vote();
            directory.storeVote(now.getTerm(), now.getVotedFor());
        }
    }
}
