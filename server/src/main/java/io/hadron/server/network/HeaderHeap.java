package io.hadron.server.network;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Estimates the heap that a request's header needs, without decoding it. A field of two bytes can
 * become an object of a hundred, so the size of a header says little.
 */
final class HeaderHeap {
    /** A smaller header is not examined. */
    static final int SMALL_HEADER_BYTES = 256;

    /** Heartbeats and small acks pass while large requests fill the limit. */
    static final int FREE_BYTES = 8 << 10;

    /** The largest ack of a client must fit on the smallest node. */
    private static final long LEAST_LIMIT = 32L << 20;

    /** A number in a list, which is copied as it grows. */
    private static final int NUMBER_BYTES = 24;

    private static final int OBJECT_BYTES = 96;

    /** A text or message in a list, with the handler's copy and its part of the answer. */
    private static final int ELEMENT_BYTES = 256;

    /** Protobuf keeps an unknown field in two trees of lists. */
    private static final int UNKNOWN_BYTES = 512;

    private static final int MAX_DEPTH = 16;

    private HeaderHeap() {}

    /** Returns the bytes that all decoded headers may take on a node with this heap. */
    static long limit(long heapBytes) {
        return Math.max(heapBytes / 4, LEAST_LIMIT);
    }

    /**
     * @throws IOException if the header is malformed
     */
    static long of(ByteBuffer header, Descriptor type) throws IOException {
        return header.remaining() + ofFields(CodedInputStream.newInstance(header), type, 0);
    }

    private static long ofFields(CodedInputStream in, Descriptor type, int depth)
            throws IOException {
        long sum = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wire = WireFormat.getTagWireType(tag);
            if (wire == WireFormat.WIRETYPE_START_GROUP
                    || wire == WireFormat.WIRETYPE_END_GROUP
                    || depth > MAX_DEPTH) {
                throw new InvalidProtocolBufferException("it has a group, or is nested too deeply");
            }
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean delimited = wire == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (field != null && field.isPackable() && delimited) {
                sum += NUMBER_BYTES * countPacked(in);
                continue;
            }
            if (field == null || wire != field.getLiteType().getWireType()) {
                sum += UNKNOWN_BYTES;
            } else if (delimited) {
                sum += field.isRepeated() ? ELEMENT_BYTES : OBJECT_BYTES;
            } else if (field.isRepeated()) {
                sum += NUMBER_BYTES;
            }
            if (field != null
                    && delimited
                    && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                sum += ofFields(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else {
                var _ = in.skipField(tag);
            }
        }
        return sum;
    }

    /** Counts the last bytes of varints. Numbers of a fixed size do not grow when decoded. */
    private static long countPacked(CodedInputStream in) throws IOException {
        long count = 0;
        for (int left = in.readRawVarint32(); left > 0; left--) {
            count += in.readRawByte() >= 0 ? 1 : 0;
        }
        return count;
    }
}
