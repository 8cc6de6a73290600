package io.hadron.server.api;

import io.hadron.control.session.Payload;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.GroupSeekRequest;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxRequest;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the orders that travel as records and subscriptions, which the trail otherwise takes
 * for traffic.
 */
final class DataOrders {
    /** A member of the group {@code parked} has the name of its order, perhaps with arguments. */
    private static final Pattern UNPARKING = Pattern.compile("(retry|discard|skip)\\b[ -]?(.*)");

    /** The start of the record that cancels a job: its version, and its outcome with the length. */
    private static final ByteBuffer CANCELLED =
            ByteBuffer.wrap("\1\0\tCANCELLED".getBytes(StandardCharsets.US_ASCII));

    private static final int LARGEST_CANCEL_BYTES = 1 << 10;

    record Order(String method, AuditSubject subject) {}

    private DataOrders() {}

    /**
     * A caller chooses its member's name, so the name only refines a record that is written anyway.
     */
    static @Nullable Order of(SubscribeRequest request, MetadataView view) {
        SchemaObject stream = AuditSubject.streamOf(request.getGroup(), view);
        String group = request.getConsumerGroup();
        if (stream == null) {
            return null;
        }
        if (Owned.part(group) == Owned.PARKED) {
            Matcher named = UNPARKING.matcher(request.getMember());
            return named.matches()
                    ? about(
                            stream,
                            "CONNECTOR_" + named.group(1).toUpperCase(Locale.ROOT),
                            named.group(2))
                    : about(stream, "CONNECTOR_UNPARK", "retry or discard");
        }
        if (OwnLetters.isName(group)) {
            return about(stream, "DLQ_REDRIVE", "");
        }
        if (!group.startsWith(RedriveMarks.GROUP_PREFIX)
                && !group.startsWith(RedriveMarks.PIPELINE_PREFIX)) {
            return null;
        }
        Stream<ObjectRef> owners =
                ownersOfLetters(view, stream.ref())
                        .filter(owner ->
                                group.equals(
                                        owner.kind() == Kind.GROUP
                                                ? RedriveMarks.ofGroup(owner.name())
                                                : RedriveMarks.ofPipeline(owner.name())));
        return new Order(
                "DLQ_REDRIVE",
                new AuditSubject(
                        Stream.concat(owners, Stream.of(stream.ref()))
                                .map(ObjectRef::toString)
                                .toList(),
                        ""));
    }

    /**
     * Returns the cancellation in a request, or null. Workers write to the same stream, and an
     * admin may be either.
     */
    static @Nullable Order cancellation(
            Guard guard, Object request, Input<?> input, MetadataView view) {
        if (request instanceof ProduceRequest produce) {
            SchemaObject ends = endsOfJob(produce.getGroup(), view);
            return ends != null && (!isWorker(guard, ends) || cancels(input.payload()))
                    ? about(ends, "JOB_CANCEL", "")
                    : null;
        }
        if (request instanceof TxRequest statements) {
            for (TxBatch batch : statements.getBatchesList()) {
                SchemaObject ends = endsOfJob(batch.getGroup(), view);
                if (ends != null && !isWorker(guard, ends)) {
                    return about(ends, "JOB_CANCEL", "in a transaction");
                }
            }
        }
        return null;
    }

    private static @Nullable SchemaObject endsOfJob(long controlGroup, MetadataView view) {
        return AuditSubject.streamOf(controlGroup, view) instanceof SchemaObject.StreamInfo stream
                        && stream.name().name().value().startsWith("job~")
                        && Owned.part(stream.ref().name()) == Owned.SEEN
                ? stream
                : null;
    }

    private static boolean isWorker(Guard guard, SchemaObject stream) {
        return guard.allows(Right.WORK, Target.of(Owned.ownerOrSelf(stream.ref())));
    }

    private static boolean cancels(Payload batch) {
        if (batch.size() > LARGEST_CANCEL_BYTES) {
            return false;
        }
        try (BatchCodec codec = new BatchCodec()) {
            BatchReader reader = new BatchReader(codec, LARGEST_CANCEL_BYTES);
            ByteBuffer bytes = batch.bytes().duplicate();
            reader.open(new BatchView().wrap(bytes, bytes.position()));
            ByteBuffer value = reader.next() ? reader.record().value() : null;
            return value != null && value.mismatch(CANCELLED) == CANCELLED.capacity();
        } catch (RuntimeException _) {
            return false; // it unpacks to more than a cancellation, or the partition refuses it
        }
    }

    /** Workers move the hold of a source every few seconds, which is traffic, and no order. */
    static boolean movesHold(Object request, MetadataView view) {
        if (!(request instanceof GroupSeekRequest seek)
                || Owned.part(seek.getName()) != Owned.INPUT
                || Names.namespaceProblem(seek.getNamespace()) != null) {
            return false;
        }
        ObjectRef owner = Owned.owner(seek.getNamespace(), seek.getName());
        return owner != null
                && view.object(owner) instanceof SchemaObject.WorkInfo work
                && work.spec().source() != null;
    }

    /** Returns the groups and pipelines whose dead letters go to a stream. */
    static Stream<ObjectRef> ownersOfLetters(MetadataView view, ObjectRef stream) {
        if (OwnLetters.isName(stream.name())) {
            return Stream.of(Owned.ownerOrSelf(stream));
        }
        Predicate<@Nullable ObjectName> names =
                name -> name != null && name.value().equals(stream.name());
        return Stream.<SchemaObject>concat(
                        view.groups().stream()
                                .filter(group -> names.test(group.spec().deadLetter())),
                        view.pipelines().stream()
                                .filter(pipeline -> names.test(pipeline.spec().deadLetter())))
                .map(SchemaObject::ref)
                .filter(owner -> owner.namespace().equals(stream.namespace()));
    }

    private static Order about(SchemaObject owned, String method, String detail) {
        return new Order(
                method,
                new AuditSubject(List.of(Owned.ownerOrSelf(owned.ref()).toString()), detail));
    }
}
