package io.hadron.raft.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hadron.raft.ControllerStartException;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis keeps the term, the vote and the members in files without a checksum. They are compared
 * with the log, which has checksums.
 *
 * <p>Ratis replaces the file of the members even if it could not write the new one, as on a full
 * disk. The next start then takes the earlier members from a copy.
 */
final class MetaFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MetaFiles.class);
    private static final Pattern TERM = Pattern.compile("(?m)^term=([0-9]{1,18})$");
    private static final Pattern VOTE = Pattern.compile("(?m)^votedFor=(n[0-9]+)?$");

    private final Path votes;
    private final Path members;
    private final Path copy;
    private final LogFiles log;

    MetaFiles(Path dir) {
        this.votes = dir.resolve("raft-meta");
        this.members = dir.resolve("raft-meta.conf");
        this.copy = dir.resolve("raft-meta.conf.copy");
        this.log = new LogFiles(dir);
    }

    /** Refuses damage, without a write. */
    void check() throws IOException, ControllerStartException {
        if (Files.exists(votes) && term() < 0) {
            throw LogFiles.damaged(votes + " is damaged: it names no term or no vote");
        }
        if (Files.exists(membersToLoad()) && !membersFitLog()) {
            throw LogFiles.damaged(
                    members + " is damaged, or the controller's log lacks its entry");
        }
    }

    /** The saved term; -1 if the file is damaged. */
    private long term() throws IOException {
        String text = Files.readString(votes, ISO_8859_1);
        Matcher term = TERM.matcher(text);
        return term.find() && VOTE.matcher(text).find() ? Long.parseLong(term.group(1)) : -1;
    }

    /** The members with which Ratis will start; null if there are none, or they are damaged. */
    @Nullable LogEntryProto members() throws IOException {
        return read(membersToLoad());
    }

    private Path membersToLoad() throws IOException {
        return areMembersLost() ? copy : members;
    }

    /** Without a copy, an empty file comes from the first write, or from an earlier release. */
    private boolean areMembersLost() throws IOException {
        return Files.exists(copy)
                ? read(members) == null
                : Files.exists(members) && Files.size(members) == 0;
    }

    private static @Nullable LogEntryProto read(Path file) throws IOException {
        return Files.exists(file) ? parse(Files.readAllBytes(file)) : null;
    }

    private static @Nullable LogEntryProto parse(byte[] content) {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(content);
            return entry.hasConfigurationEntry() ? entry : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private boolean membersFitLog() throws IOException {
        LogEntryProto saved = members();
        if (saved == null) {
            return false;
        }
        // Members that came with a fetched state have no term, and need not be in the log.
        for (Path segment : log.segments().reversed()) {
            if (saved.getTerm() != 0 && LogFiles.firstIndex(segment) <= saved.getIndex()) {
                return TornEntry.read(segment).contains(saved);
            }
        }
        return true;
    }

    /** Undoes a failed write of the members. The log or the leader supplies the newer ones. */
    void mendMembers() throws IOException {
        if (areMembersLost()) {
            LOG.warn("{} is incomplete, as after a full disk: using the earlier members", members);
            if (Files.exists(copy)) {
                DurableFile.replace(members, Files.readAllBytes(copy));
            } else {
                Files.delete(members);
            }
        }
        copyMembers();
    }

    /** Also syncs the folder, which Ratis leaves out when it replaces the members. */
    void copyMembers() throws IOException {
        if (!Files.exists(members)) {
            return;
        }
        byte[] content = Files.readAllBytes(members);
        boolean copied = Files.exists(copy) && Arrays.equals(content, Files.readAllBytes(copy));
        if (!copied && parse(content) != null) {
            DurableFile.replace(copy, content);
        }
    }

    /**
     * Raises a term that is older than the log, or the node would follow a deposed leader. The vote
     * of that term is lost, so it counts as given.
     */
    void mendTerm(RaftPeerId self) throws IOException {
        long logged = lastTerm();
        if (Files.exists(votes) && term() < logged) {
            LOG.warn(
                    "{} has term {}, but the log has term {}, which replaces it. If there was no power cut, check the disk",
                    votes,
                    term(),
                    logged);
            storeVote(logged, self);
        }
    }

    void storeVote(long term, RaftPeerId votedFor) throws IOException {
        DurableFile.replace(
                votes, ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(ISO_8859_1));
    }

    private long lastTerm() throws IOException {
        for (Path segment : log.segments().reversed()) {
            long term = TornEntry.read(segment).lastTerm();
            if (term > 0) {
                return term;
            }
        }
        return 0;
    }
}
