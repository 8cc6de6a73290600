package io.hadron.server.peer;

import io.hadron.core.compaction.Marks;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PeerMessage.CleanQuery;
import io.hadron.core.replication.PeerMessage.CleanReport;
import io.hadron.core.replication.PeerMessage.CommitNotice;
import io.hadron.core.replication.PeerMessage.CopiedEntries;
import io.hadron.core.replication.PeerMessage.CopiedState;
import io.hadron.core.replication.PeerMessage.CopyRequest;
import io.hadron.core.replication.PeerMessage.Entries;
import io.hadron.core.replication.PeerMessage.EntriesAck;
import io.hadron.core.replication.PeerMessage.FenceRequest;
import io.hadron.core.replication.PeerMessage.MarkAck;
import io.hadron.core.replication.PeerMessage.Report;
import io.hadron.core.replication.PeerMessage.StateOffer;
import io.hadron.core.replication.PeerMessage.TermRefused;
import io.hadron.core.replication.TermIndex;
import io.hadron.core.replication.TermKind;
import io.hadron.proto.frame.FrameException;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes messages of control groups in the head of a frame: group, type, term, fields, and the
 * length of the payload if the type has one. All numbers are varints. Ranges are written as start
 * and length.
 */
final class GroupMessageCodec {
    /**
     * Limit for the terms of a log in one message. The newest ones are sent: a follower that needs
     * older entries gets a copy of the state instead.
     */
    static final int MAX_TERMS = 20_000;

    private static final int FENCE_REQUEST = 1;
    private static final int REPORT = 2;
    private static final int TERM_REFUSED = 3;
    private static final int ENTRIES = 4;
    private static final int ENTRIES_ACK = 5;
    private static final int COMMIT_NOTICE = 6;
    private static final int COPY_REQUEST = 7;
    private static final int COPIED_ENTRIES = 8;
    private static final int STATE_OFFER = 9;
    private static final int COPIED_STATE = 10;
    private static final int CLEAN_QUERY = 11;
    private static final int CLEAN_REPORT = 12;
    private static final int MARK_ACK = 13;

    /**
     * Added to the type if the message names a term that starts with a mark. Each term of an index
     * then has a third number: the code of its kind.
     */
    private static final int MARKED = 64;

    /** Added instead for entries of a term with an own mark. The type still fits one byte. */
    private static final int OWN = 96;

    private GroupMessageCodec() {}

    static void write(ByteBuf out, long group, PeerMessage message, int payloadBytes) {
        Varint.write(out, group);
        switch (message) {
            case FenceRequest(long term, long session) -> put(out, FENCE_REQUEST, term, session);
            case Report report -> {
                put(out, type(REPORT, report.terms().hasMarks()), report.term(), report.session());
                write(out, report.terms());
                put(out, report.lowMark(), report.endOffset(), report.committedEnd());
            }
            case TermRefused(long term, long refused) -> put(out, TERM_REFUSED, term, refused);
            case Entries e -> {
                put(
                        out,
                        type(ENTRIES, e.kind()),
                        e.term(),
                        e.session(),
                        e.prevTerm(),
                        e.entryTerm());
                put(out, e.base(), e.end() - e.base(), e.committedEnd(), e.lowMark(), payloadBytes);
            }
            case EntriesAck(long term, long session, long verified) ->
                    put(out, ENTRIES_ACK, term, session, verified);
            case MarkAck(long term, long session) -> put(out, MARK_ACK, term, session);
            case CommitNotice(long term, long committed, long lowMark) ->
                    put(out, COMMIT_NOTICE, term, committed, lowMark);
            case CopyRequest(long term, long from, long end) ->
                    put(out, COPY_REQUEST, term, from, end - from);
            case CopiedEntries e -> {
                put(out, type(COPIED_ENTRIES, e.kind()), e.term(), e.prevTerm(), e.entryTerm());
                put(out, e.base(), e.end() - e.base(), payloadBytes);
            }
            case StateOffer offer -> {
                put(
                        out,
                        type(STATE_OFFER, offer.terms().hasMarks()),
                        offer.term(),
                        offer.session(),
                        offer.base());
                write(out, offer.terms());
                put(out, offer.committedEnd(), payloadBytes);
            }
            case CleanQuery query -> write(out, CLEAN_QUERY, query);
            case CleanReport report -> write(out, CLEAN_REPORT, report);
            case CopiedState copy -> {
                put(out, type(COPIED_STATE, copy.terms().hasMarks()), copy.term(), copy.base());
                write(out, copy.terms());
                put(out, payloadBytes);
            }
        }
    }

    private static void write(ByteBuf out, int type, PeerMessage.Cleaning message) {
        Marks marks = message.marks();
        put(out, type, message.term(), marks.clean(), marks.common(), marks.due(), marks.purge());
    }

    private static int type(int plain, TermKind kind) {
        return switch (kind) {
            case BATCH -> plain;
            case MIRROR_MARK -> plain + MARKED;
            case OWN_MARK -> plain + OWN;
        };
    }

    private static TermKind kindOf(int type) {
        if (type > OWN) {
            return TermKind.OWN_MARK;
        }
        return type > MARKED ? TermKind.MIRROR_MARK : TermKind.BATCH;
    }

    private static int type(int plain, boolean marked) {
        return marked ? plain + MARKED : plain;
    }

    private static void put(ByteBuf out, long... values) {
        for (long value : values) {
            Varint.write(out, value);
        }
    }

    private static void write(ByteBuf out, TermIndex terms) {
        List<TermIndex.Start> starts = terms.starts();
        boolean marks = terms.hasMarks();
        int from = Math.max(0, starts.size() - MAX_TERMS);
        Varint.write(out, starts.size() - from);
        long term = 0;
        long offset = 0;
        for (int i = from; i < starts.size(); i++) {
            TermIndex.Start start = starts.get(i);
            put(out, start.term() - term, start.offset() - offset);
            if (marks) {
                Varint.write(out, start.kind().code());
            }
            term = start.term();
            offset = start.offset();
        }
    }

    /**
     * Reads all messages of a head.
     *
     * @param payloadBytes length of the frame's payload, which must equal the sum of the messages'
     *     payloads
     */
    static List<GroupMessage> readAll(ByteBuf head, long payloadBytes) throws FrameException {
        List<GroupMessage> messages = new ArrayList<>();
        long left = payloadBytes;
        while (head.isReadable()) {
            GroupMessage message = read(head);
            left -= message.payloadBytes();
            if (left < 0) {
                break;
            }
            messages.add(message);
        }
        if (left != 0) {
            throw new FrameException(
                    "the payloads of the messages do not add up to the "
                            + payloadBytes
                            + " bytes of the frame");
        }
        return messages;
    }

    private static GroupMessage read(ByteBuf in) throws FrameException {
        long group = Varint.read(in);
        int type = (int) Math.min(Integer.MAX_VALUE, Varint.readPositive(in));
        long term = Varint.readPositive(in);
        boolean marked = type > MARKED;
        try {
            return switch (type) {
                case FENCE_REQUEST -> plain(group, new FenceRequest(term, Varint.readPositive(in)));
                case REPORT, REPORT + MARKED ->
                        plain(
                                group,
                                new Report(
                                        term,
                                        Varint.readPositive(in),
                                        readTerms(in, marked),
                                        Varint.readPositive(in),
                                        Varint.readPositive(in),
                                        Varint.readPositive(in)));
                case TERM_REFUSED -> plain(group, new TermRefused(term, Varint.readPositive(in)));
                case ENTRIES, ENTRIES + MARKED, ENTRIES + OWN ->
                        readEntries(in, group, term, kindOf(type));
                case ENTRIES_ACK ->
                        plain(
                                group,
                                new EntriesAck(
                                        term, Varint.readPositive(in), Varint.readPositive(in)));
                case MARK_ACK -> plain(group, new MarkAck(term, Varint.readPositive(in)));
                case COMMIT_NOTICE ->
                        plain(
                                group,
                                new CommitNotice(
                                        term, Varint.readPositive(in), Varint.readPositive(in)));
                case COPY_REQUEST -> {
                    long from = Varint.readPositive(in);
                    yield plain(group, new CopyRequest(term, from, end(from, in)));
                }
                case COPIED_ENTRIES, COPIED_ENTRIES + MARKED, COPIED_ENTRIES + OWN ->
                        readCopied(in, group, term, kindOf(type));
                case STATE_OFFER, STATE_OFFER + MARKED -> readState(in, group, term, marked);
                case COPIED_STATE, COPIED_STATE + MARKED ->
                        readCopiedState(in, group, term, marked);
                case CLEAN_QUERY -> plain(group, new CleanQuery(term, readMarks(in)));
                case CLEAN_REPORT -> plain(group, new CleanReport(term, readMarks(in)));
                default -> throw new FrameException("unknown message type " + type);
            };
        } catch (IllegalArgumentException e) {
            throw new FrameException("a message of type " + type + ": " + e.getMessage());
        }
    }

    private static GroupMessage plain(long group, PeerMessage message) {
        return new GroupMessage(group, message, 0);
    }

    private static GroupMessage readEntries(ByteBuf in, long group, long term, TermKind kind)
            throws FrameException {
        long session = Varint.readPositive(in);
        long prevTerm = Varint.readPositive(in);
        long entryTerm = Varint.readPositive(in);
        long base = Varint.readPositive(in);
        long end = end(base, in);
        long committed = Varint.readPositive(in);
        long lowMark = Varint.readPositive(in);
        return new GroupMessage(
                group,
                new Entries(
                        term, session, prevTerm, entryTerm, base, end, committed, lowMark, kind),
                payload(in));
    }

    private static GroupMessage readCopied(ByteBuf in, long group, long term, TermKind kind)
            throws FrameException {
        long prevTerm = Varint.readPositive(in);
        long entryTerm = Varint.readPositive(in);
        long base = Varint.readPositive(in);
        long end = end(base, in);
        return new GroupMessage(
                group, new CopiedEntries(term, prevTerm, entryTerm, base, end, kind), payload(in));
    }

    private static GroupMessage readState(ByteBuf in, long group, long term, boolean marked)
            throws FrameException {
        long session = Varint.readPositive(in);
        long base = Varint.readPositive(in);
        TermIndex terms = readTerms(in, marked);
        long committed = Varint.readPositive(in);
        return new GroupMessage(
                group, new StateOffer(term, session, base, terms, committed), payload(in));
    }

    private static GroupMessage readCopiedState(ByteBuf in, long group, long term, boolean marked)
            throws FrameException {
        long base = Varint.readPositive(in);
        TermIndex terms = readTerms(in, marked);
        return new GroupMessage(group, new CopiedState(term, base, terms), payload(in));
    }

    private static Marks readMarks(ByteBuf in) throws FrameException {
        return new Marks(
                Varint.readPositive(in),
                Varint.readPositive(in),
                Varint.readPositive(in),
                Varint.readPositive(in));
    }

    private static int payload(ByteBuf in) throws FrameException {
        long bytes = Varint.readPositive(in);
        if (bytes > PeerLayout.MAX_PAYLOAD_BYTES) {
            throw new FrameException(bytes + " bytes are too long for the payload of a message");
        }
        return (int) bytes;
    }

    private static long end(long start, ByteBuf in) throws FrameException {
        long end = start + Varint.readPositive(in);
        if (end < start) {
            throw new FrameException("a range that begins at " + start + " has no end");
        }
        return end;
    }

    private static TermIndex readTerms(ByteBuf in, boolean marks) throws FrameException {
        long count = Varint.readPositive(in);
        // Each term takes at least two bytes, so a wrong count is found before memory is allocated
        // for it.
        if (count > MAX_TERMS || count > in.readableBytes() / 2) {
            throw new FrameException(count + " terms do not fit their message");
        }
        List<TermIndex.Start> starts = new ArrayList<>((int) count);
        long term = 0;
        long offset = 0;
        for (int i = 0; i < count; i++) {
            term += Varint.readPositive(in);
            offset += Varint.readPositive(in);
            starts.add(
                    new TermIndex.Start(
                            term,
                            offset,
                            marks ? TermKind.of(Varint.readPositive(in)) : TermKind.BATCH));
        }
        return new TermIndex(starts);
    }
}
