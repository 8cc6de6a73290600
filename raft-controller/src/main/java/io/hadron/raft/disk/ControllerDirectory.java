package io.hadron.raft.disk;

import io.hadron.core.model.NodeId;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Identity;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.peer.Peers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The controller's directory: an identity file, and the Raft log in {@code raft}. Ratis formats an
 * empty directory without a warning, so a lost log would look like a new one. The identity file
 * says whether there must be a log.
 *
 * <p>Its state is {@code forming} on the first node and {@code joining} on any other node, until
 * the node has acknowledged anything. It becomes {@code formed} before the first entry is applied.
 *
 * <p>A file {@code jump} names the last entry in the newest state that was fetched as a whole; the
 * log need not contain earlier entries. A file {@code forced} exists during a forced recovery of
 * the cluster. If the recovery is interrupted, terms and ids may have been given out twice, and the
 * node must not serve.
 */
public final class ControllerDirectory {
    private static final String FILE = "identity";
    private static final String FORMING = "forming";
    private static final String JOINING = "joining";
    private static final String FORMED = "formed";
    private static final String JUMP = "jump";
    private static final String FORCED = "forced";

    private final Path dir;
    private final Identity identity;

    private ControllerDirectory(Path dir, Identity identity) {
        this.dir = dir;
        this.identity = identity;
    }

    /** Checks the directory, or creates it on the first start. */
    public static ControllerDirectory open(ControllerConfig config)
            throws ControllerStartException {
        ControllerDirectory directory = new ControllerDirectory(config.dir(), config.identity());
        try {
            String stored = directory.read();
            if (stored.isEmpty()) {
                directory.create(config.mode());
            } else {
                directory.check(stored);
            }
            if (config.mode() != ControllerConfig.Mode.FORCE && directory.isForced()) {
                throw new ControllerStartException(
                        Reason.UNFINISHED,
                        "a forced takeover of the cluster on this node was interrupted");
            }
            return directory;
        } catch (IOException | UncheckedIOException e) {
            throw new ControllerStartException(
                    Reason.FAILED, "the controller's directory " + config.dir() + ": " + e, e);
        }
    }

    public Path raftDir() {
        return dir.resolve("raft");
    }

    /**
     * Checks the log without a write.
     *
     * @param applied the last applied entry in the metadata
     */
    public void checkLog(TermIndex applied) throws IOException, ControllerStartException {
        new LogFiles(current()).check(applied, hasJumpedTo(applied));
        new MetaFiles(current()).check();
    }

    /** Repairs what a power cut or a full disk has left. Only after {@link #checkLog}. */
    public void mend(TermIndex applied) throws IOException {
        TornEntry.cutOff(current(), applied.getIndex());
        MetaFiles meta = new MetaFiles(current());
        meta.mendTerm(Peers.id(identity.node()));
        meta.mendMembers();
        // Ratis takes all entries for synced, also those that a killed process has only written.
        List<Path> segments = new LogFiles(current()).segments();
        if (!segments.isEmpty()) {
            sync(segments.getLast());
        }
    }

    /**
     * Stores the term and the vote, so that both survive a power cut.
     *
     * @param votedFor has an empty name if the node has not voted in this term
     */
    public void storeVote(long term, RaftPeerId votedFor) throws IOException {
        new MetaFiles(current()).storeVote(term, votedFor);
    }

    /** Keeps the members that Ratis has just stored, in case its next write fails. */
    public synchronized void copyMembers() throws IOException {
        new MetaFiles(current()).copyMembers();
    }

    /** Starts Ratis, which must not see backups of its files. */
    public void load(RaftServer server) throws IOException {
        // Ratis refuses to start if this copy of the first members is damaged or differs. Every
        // start supplies them anew.
        Files.deleteIfExists(current().resolve("raft-meta.bootstrap"));
        LogFiles files = new LogFiles(current());
        files.hideLookalikes();
        try {
            server.start();
        } finally {
            files.showLookalikes();
        }
    }

    /** Whether this node is about to found the Raft group, and has written nothing yet. */
    public boolean isForming() throws IOException {
        return text(FORMING).equals(read());
    }

    /** Records that the log must exist at every later start. */
    public void formed() throws IOException {
        if (!text(FORMED).equals(read())) {
            write(FILE, text(FORMED));
        }
    }

    /** Records that the state up to this entry was fetched from another node. */
    public void jumped(TermIndex place) throws IOException {
        write(JUMP, place.getTerm() + " " + place.getIndex() + "\n");
    }

    public boolean hasJumpedTo(TermIndex place) throws IOException {
        Path file = dir.resolve(JUMP);
        return Files.exists(file)
                && Files.readString(file).equals(place.getTerm() + " " + place.getIndex() + "\n");
    }

    /**
     * Records the start of a forced recovery.
     *
     * @param lost the nodes that are given up
     */
    public void beginForce(Collection<NodeId> lost) throws IOException {
        write(FORCED, lost.stream().map(NodeId::toString).collect(Collectors.joining(" ")));
    }

    /** The nodes that an interrupted forced recovery removes. */
    public Set<NodeId> givenUp() throws IOException {
        Set<NodeId> lost = new TreeSet<>();
        if (isForced()) {
            for (String node : Files.readString(dir.resolve(FORCED)).split(" ", -1)) {
                if (!node.isEmpty()) {
                    lost.add(new NodeId(Integer.parseInt(node)));
                }
            }
        }
        return lost;
    }

    /** Records that the forced recovery is complete, or no longer needed. */
    public void endForce() throws IOException {
        Files.deleteIfExists(dir.resolve(FORCED));
        sync(dir);
    }

    public boolean isForced() {
        return Files.exists(dir.resolve(FORCED));
    }

    /** Whether this node was the only voter when the members were last written. */
    public boolean isAlone() throws IOException {
        LogEntryProto members = new MetaFiles(current()).members();
        if (members == null) {
            return isForming();
        }
        RaftConfigurationProto conf = members.getConfigurationEntry();
        return conf.getPeersCount() == 1
                && conf.getOldPeersCount() == 0
                && conf.getPeers(0).getId().equals(Peers.id(identity.node()).toByteString());
    }

    private void create(ControllerConfig.Mode mode) throws IOException, ControllerStartException {
        boolean empty = isEmpty(dir);
        if (mode == ControllerConfig.Mode.RESTART || mode == ControllerConfig.Mode.FORCE) {
            throw new ControllerStartException(
                    Reason.STORE_MISSING,
                    dir
                            + (empty ? " is empty or missing" : " has no identity file")
                            + ", but this node has had a controller log; mount the right disk, or"
                            + " remove the node and add it anew");
        }
        if (!empty) {
            throw new ControllerStartException(
                    Reason.STORE_EXISTS,
                    dir + " is not empty and has no identity file; choose an empty directory");
        }
        Files.createDirectories(raftDir());
        write(FILE, text(mode == ControllerConfig.Mode.JOIN ? JOINING : FORMING));
    }

    private void check(String stored) throws IOException, ControllerStartException {
        if (stored.equals(text(FORMING)) || stored.equals(text(JOINING))) {
            Files.createDirectories(raftDir());
            return;
        }
        if (!stored.equals(text(FORMED))) {
            throw new ControllerStartException(
                    Reason.FOREIGN_STORE,
                    dir
                            + " belongs to another node or store; it says: "
                            + stored.strip().replace('\n', ' ')
                            + ", expected: "
                            + text(FORMED).strip().replace('\n', ' '));
        }
        if (!hasLog()) {
            throw new ControllerStartException(
                    Reason.STORE_MISSING,
                    "the log below "
                            + raftDir()
                            + " is gone; restore it, or remove the node and"
                            + " add it anew");
        }
    }

    private Path current() {
        return raftDir().resolve(identity.clusterId().toString()).resolve("current");
    }

    private boolean hasLog() throws IOException {
        if (!Files.exists(current().resolve("raft-meta"))) {
            return false;
        }
        return Files.exists(dir.resolve(JUMP)) || !new LogFiles(current()).segments().isEmpty();
    }

    private String text(String state) {
        return "state=%s\ncluster=%s\nnode=%s\nstore=%s\n"
                .formatted(state, identity.clusterId(), identity.node(), identity.storeId());
    }

    private String read() throws IOException {
        try {
            return Files.readString(dir.resolve(FILE));
        } catch (NoSuchFileException missing) {
            return "";
        }
    }

    private void write(String name, String text) throws IOException {
        Path next = dir.resolve(name + ".next");
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        try (FileChannel channel =
                FileChannel.open(
                        next,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(next, dir.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        sync(dir);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }
}
