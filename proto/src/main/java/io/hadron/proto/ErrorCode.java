package io.hadron.proto;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The error codes of the protocol. Numbers and names must never change: new codes are added at the
 * end of their block, and retired codes stay.
 *
 * <p>If {@link #retryable()} is true, the same request may succeed later without a change by the
 * caller. Each failure says whether its request may still take effect (UNKNOWN) or not (DEFINITE).
 * {@link #mayTakeEffect()} is the default for the code.
 */
public enum ErrorCode {
    OK(0, Kind.FINAL, "The request succeeded.", ""),

    // 1-99: protocol and connection
    INVALID_FRAME(
            1,
            Kind.FINAL,
            "A frame violates the protocol.",
            "Use a current Hadron client, and check that no proxy changes the data on the"
                    + " connection."),
    UNSUPPORTED_VERSION(
            2,
            Kind.FINAL,
            "Client and server have no protocol version in common.",
            "Upgrade the older of the two; the message names the versions of both."),
    FRAME_TOO_LARGE(
            3,
            Kind.FINAL,
            "A frame is larger than the node's limit.",
            "Send smaller batches, or raise limits.maxFrame on every node."),
    NOT_HADRON(
            4,
            Kind.FINAL,
            "The broker port received data in another protocol.",
            "Use the admin port (7480 by default) for HTTP, and the Kafka port for Kafka's clients."),
    UNKNOWN_METHOD(
            5,
            Kind.FINAL,
            "The node does not know this kind of request.",
            "Upgrade the node, or use a client of its version."),
    INVALID_REQUEST(
            6,
            Kind.FINAL,
            "A field of the request is missing or invalid.",
            "Correct the field that the message names."),
    CONNECTION_LOST(
            7,
            Kind.PASSING_UNKNOWN,
            "The connection broke before the response arrived.",
            "Retry if that is safe. A publisher's own retries store no duplicates."),
    TIMEOUT(
            8,
            Kind.PASSING_UNKNOWN,
            "The response did not arrive in time.",
            "Retry, or allow more time with --timeout."),
    OVERLOADED(
            9,
            Kind.PASSING,
            "The node has too much work queued, or the caller has reached a quota.",
            "Retry with back-off. If this lasts, add nodes or raise the quota."),
    SHUTTING_DOWN(
            10,
            Kind.PASSING,
            "The node is stopping.",
            "Retry; clients find the new leader automatically."),
    NOT_READY(
            11,
            Kind.PASSING,
            "The node is starting or stopping.",
            "Wait until the node is ready: hadron wait cluster"),
    UNAUTHORIZED(
            12,
            Kind.FINAL,
            "The token, password or certificate is missing, wrong or expired, or a joining node has the"
                    + " wrong secret.",
            "Log in again, or give valid credentials. Nodes need the same cluster.secret."),
    CANCELLED(
            13,
            Kind.FINAL_UNKNOWN,
            "The caller cancelled the request or closed the client.",
            "Repeat the request if it is still needed."),
    TOO_MANY_CHANNELS(
            14,
            Kind.FINAL,
            "The connection has too many open channels or requests.",
            "Open another connection, or close unused channels."),
    WRONG_CLUSTER(
            15,
            Kind.FINAL,
            "The address now belongs to another cluster.",
            "Correct the address, or create a new client. The new cluster lacks the old one's data."),
    FORBIDDEN(
            16,
            Kind.FINAL,
            "The caller lacks a right that the request needs.",
            "Ask an administrator to add the right to one of the caller's roles."),

    // 100-199: names and schema
    UNKNOWN_STREAM(
            100,
            Kind.FINAL,
            "The stream does not exist.",
            "Create it with hadron stream create NAME, or with hadron apply FILE."),
    UNKNOWN_GROUP(
            101,
            Kind.FINAL,
            "The consumer group does not exist on this stream.",
            "Create it with hadron sub STREAM --group NAME --create, or with hadron apply FILE."),
    UNKNOWN_NAMESPACE(
            102,
            Kind.FINAL,
            "The namespace does not exist.",
            "Create it with a document of kind Namespace."),
    UNKNOWN_PARTITION(
            103,
            Kind.PASSING,
            "The partition does not exist, or its stream was deleted.",
            "Check the partition's number. Clients refresh their metadata by themselves."),
    UNKNOWN_OBJECT(
            104,
            Kind.FINAL,
            "The object does not exist.",
            "List the existing objects: hadron get."),
    INVALID_NAME(
            105,
            Kind.FINAL,
            "A name breaks the naming rules.",
            "Use 1-100 of a-z A-Z 0-9 - _ . (1-249 for a stream). A namespace has 1-63 of a-z 0-9 -, with no"
                    + " hyphen at an end."),
    INVALID_DDL(
            106,
            Kind.FINAL,
            "A document or a setting is invalid. Nothing was changed.",
            "Correct the listed problems, then try again."),
    DATA_LOSS_NOT_ALLOWED(
            107,
            Kind.FINAL,
            "The change would lose data, and the request does not allow that.",
            "To allow it, add --allow-data-loss KIND/NAMESPACE/NAME."),
    REVISION_CONFLICT(
            108,
            Kind.FINAL,
            "The object was changed in the meantime, or another branch manages it.",
            "Plan again. If another branch manages the object, --take-over moves it to yours."),
    NOT_AVAILABLE_YET(
            109,
            Kind.FINAL,
            "This version, or the cluster's feature level, does not have the feature.",
            "If the message names a feature level, run: hadron cluster upgrade"),
    IN_USE(
            110,
            Kind.FINAL,
            "Another object depends on this object.",
            "First delete or change the object that the message names."),
    LIMIT_EXCEEDED(
            111,
            Kind.FINAL,
            "The request exceeds a limit or a quota.",
            "Stay within the limit that the message names, or raise it."),

    // 200-299: replication and leadership
    NOT_LEADER(
            200,
            Kind.PASSING,
            "Another node leads this partition.",
            "Retry. Clients find the leader by themselves."),
    STALE_TERM(
            201,
            Kind.PASSING,
            "The request was meant for an earlier leader of the partition.",
            "Retry. Clients find the leader by themselves."),
    UNAVAILABLE(
            202,
            Kind.PASSING,
            "No node can serve the request now, usually because a partition has no leader.",
            "Retry; if this lasts, see hadron cluster status."),
    NOT_ENOUGH_REPLICAS(
            203,
            Kind.PASSING_UNKNOWN,
            "Too few replicas confirmed the write in time for the requested acks level.",
            "Retry; check the nodes with hadron node list."),
    LEADER_CHANGED(
            204,
            Kind.PASSING_UNKNOWN,
            "The leader changed after it had accepted the write.",
            "Retry if that is safe. A publisher's own retries store no duplicates."),
    CONTROLLER_UNAVAILABLE(
            205,
            Kind.PASSING_UNKNOWN,
            "The cluster controller did not confirm the change in time.",
            "Retry with the same request id."),

    // 300-399: produce and storage
    RECORD_TOO_LARGE(
            300,
            Kind.FINAL,
            "A record is larger than the stream's limit.",
            "Split the record, or raise the stream's maxRecordSize."),
    BATCH_TOO_LARGE(
            301,
            Kind.FINAL,
            "A batch is larger than the node's limit.",
            "Lower the publisher's batchBytes, or raise limits.maxBatch."),
    CORRUPT_BATCH(
            302,
            Kind.FINAL,
            "The checksum of a record batch does not match its data.",
            "Send the records again. If this repeats, check the producer's memory and network."),
    INVALID_BATCH(
            303, Kind.FINAL, "A record batch has an invalid format.", "Use a current client."),
    UNSUPPORTED_CODEC(
            304,
            Kind.FINAL,
            "The compression codec is not supported.",
            "Use none, lz4, zstd, gzip or snappy."),
    DECOMPRESSION_LIMIT(
            305,
            Kind.FINAL,
            "A batch exceeds the size limit when it is decompressed.",
            "Send smaller batches."),
    OUT_OF_ORDER_SEQUENCE(
            306,
            Kind.FINAL,
            "A batch arrived before an earlier batch of the same producer.",
            "Send the batches again in order. Clients do so by themselves."),
    STALE_PRODUCER(
            307,
            Kind.FINAL,
            "The producer id or epoch is no longer valid.",
            "Open a new publisher."),
    STORAGE_FULL(
            308,
            Kind.PASSING,
            "The node has less free disk space than storage.fullBelow, or the namespace has used up its disk"
                    + " quota.",
            "Free space, shorten the retention, or add disk space; publishing then resumes"
                    + " automatically."),
    OFFSET_OUT_OF_RANGE(
            309,
            Kind.FINAL,
            "The offset does not exist, or its record was already deleted.",
            "Read from an offset that exists; the message names the first one."),
    STORAGE_DAMAGED(
            310,
            Kind.FINAL,
            "Stored data is damaged: its checksum does not match.",
            "If the stream has other replicas, they replace the damaged copy. Otherwise see \"A damaged"
                    + " store\" in the operations guide."),
    STORAGE_FAILED(
            311,
            Kind.FINAL_UNKNOWN,
            "A write to the disk failed, and the node stops.",
            "See the node's log. The failed write may still take effect."),
    BACKPRESSURE(
            312,
            Kind.PASSING,
            "Too many writes are waiting to become durable.",
            "Retry with back-off; clients do so automatically."),
    INVALID_TIMESTAMP(
            313,
            Kind.FINAL,
            "The timestamp of a record is before 1990, or more than a day ahead.",
            "Use milliseconds since 1970, and check the producer's clock."),
    PARTITIONS_CHANGED(
            314,
            Kind.PASSING,
            "The stream got more partitions after the client had chosen one for the record.",
            "Send the record again. Clients do so by themselves."),
    DUPLICATE_ID(
            315,
            Kind.FINAL,
            "The OutTable stream already has a record with this id.",
            "Use a newer client, which reports a duplicate in the receipt."),
    ID_TOO_OLD(
            316,
            Kind.FINAL,
            "The id is older than those that the OutTable stream remembers, so it may be a duplicate.",
            "Check whether the record was published; if not, publish it with a new id and time."),
    ID_IN_TRANSACTION(
            317,
            Kind.PASSING,
            "An open transaction holds a record with this id.",
            "Try again when the transaction has ended; hadron tx list shows it."),
    INVALID_ID(
            318,
            Kind.FINAL,
            "The record lacks an id of the kind that the OutTable stream needs.",
            "Set it with Event.id, pub --id or --id-field, or the field id of a line of JSON."),
    KEY_REQUIRED(
            319,
            Kind.FINAL,
            "The stream is compacted, and a record has no key.",
            "Give every record a key."),
    READ_ONLY_MIRROR(
            320,
            Kind.FINAL,
            "The stream or group is a mirror, and only follows its source.",
            "Use the source, or promote the mirror with: hadron link promote"),
    IMPORT_REFUSED(
            321,
            Kind.FINAL,
            "The stream accepts no copied batches: it is not a mirror, its copy has stopped, or a link fills"
                    + " it.",
            "Check its state with hadron describe stream NAME."),
    COPY_DIVERGED(
            322,
            Kind.FINAL,
            "The source has fewer records than its mirror, or different ones.",
            "Promote the mirror to keep its records, or replace it to copy the source again."),
    COPY_STALE(
            323,
            Kind.FINAL,
            "The source has removed tombstones before its mirror copied them.",
            "Replace the mirror to copy the source again."),

    // 400-499: consumer groups
    STALE_DELIVERY(
            400,
            Kind.FINAL,
            "A timeout, seek or restart took the message back before the consumer settled it.",
            "Settle sooner, or extend the time. The work comes again if it is still open and has attempts"
                    + " left."),
    UNKNOWN_CHANNEL(
            401, Kind.FINAL, "The connection has no channel with this number.", "Subscribe again."),
    GROUP_DELETED(
            402,
            Kind.FINAL,
            "The consumer group was deleted.",
            "Create it again, or stop the consumer."),
    GROUP_FULL(
            403,
            Kind.FINAL,
            "The consumer group has too many consumers on the partition.",
            "Close some consumers; a group may have 10,000 on one partition."),
    NOT_DELAYED(
            404,
            Kind.FINAL,
            "The message is not delayed in this group, or is already due.",
            "List the delayed messages with hadron group delayed."),

    // 500-599: transactions
    ROLLED_BACK(
            500,
            Kind.PASSING,
            "The transaction was rolled back: none of its records or acks take effect.",
            "Run it again; inTransaction does so if the cause is temporary."),
    TRANSACTION_EXPIRED(
            501,
            Kind.FINAL,
            "The transaction was open for longer than its time limit.",
            "Commit sooner, or begin it with a longer timeout, up to 15 minutes."),
    TRANSACTION_ABORTED(
            502,
            Kind.FINAL,
            "An operator, a request for its outcome, or retention ended the open transaction.",
            "Remove the cause that the message names, and run the transaction again."),
    TRANSACTION_ENDED(
            503,
            Kind.FINAL,
            "The transaction has already ended, or its commit has begun.",
            "Begin a new transaction; hadron tx outcome ID tells the outcome of this one."),
    TRANSACTION_TOO_LARGE(
            504,
            Kind.FINAL,
            "The transaction exceeds a limit on its records, bytes, statements or partitions.",
            "Split the work into several transactions."),
    TOO_MANY_TRANSACTIONS(
            505,
            Kind.PASSING,
            "The client or the controller has too many unfinished transactions.",
            "Commit or close transactions; hadron tx list shows them."),
    UNKNOWN_TRANSACTION(
            506,
            Kind.FINAL,
            "The cluster does not know this transaction id.",
            "Check the id and the cluster."),
    MESSAGE_LOCKED(
            507,
            Kind.PASSING,
            "An unfinished transaction holds the ack of the message.",
            "Retry. Clients do so by themselves."),

    // 600-699: pipelines and topics
    UNKNOWN_PIPELINE(
            600,
            Kind.FINAL,
            "The pipeline does not exist.",
            "Apply a document of kind Pipeline; hadron pipeline list shows the pipelines."),
    UNKNOWN_STAGE(
            601,
            Kind.FINAL,
            "The pipeline has no such stage.",
            "hadron pipeline list shows the stages."),
    UNKNOWN_INSTANCE(
            602,
            Kind.FINAL,
            "The event has started no instance, or the pipeline's history no longer keeps it.",
            "Search by key with hadron pipeline find KEY. An event starts no instance if it matches"
                    + " no trigger or is a duplicate; hadron pipeline list counts such events."),
    OUTPUTS_MISMATCH(
            603,
            Kind.FINAL,
            "The outputs of a stage differ from those that it declares. The attempt has failed.",
            "Return each declared output once."),
    INSTANCE_STATE(
            604,
            Kind.FINAL,
            "The state of the instance does not allow the change.",
            "See its state with hadron pipeline show."),
    NO_RESPONDER(
            610,
            Kind.FINAL,
            "No client answers requests on the topic.",
            "Start a responder, or check the topic's name."),
    RESPONDER_LOST(
            611,
            Kind.FINAL_UNKNOWN,
            "The responder got the request, but went away before it replied.",
            "Ask again if the request is safe to repeat."),
    RESPONDER_FAILED(
            612,
            Kind.FINAL_UNKNOWN,
            "The responder's handler failed on the request.",
            "The message names the cause; see the responder's log."),

    INTERNAL(
            900,
            Kind.FINAL_UNKNOWN,
            "An internal error: Hadron has a defect.",
            "Report it, with the message.");

    /** A passing failure may be retried. After an unknown one, the request may take effect. */
    private enum Kind {
        FINAL,
        PASSING,
        FINAL_UNKNOWN,
        PASSING_UNKNOWN
    }

    private static final Map<Integer, ErrorCode> BY_NUMBER = new HashMap<>();

    static {
        for (ErrorCode code : values()) {
            if (BY_NUMBER.put(code.number, code) != null) {
                throw new IllegalStateException("error number used twice: " + code.number);
            }
        }
    }

    private final int number;
    private final boolean retryable;
    private final boolean mayTakeEffect;
    private final String meaning;
    private final String advice;

    ErrorCode(int number, Kind kind, String meaning, String advice) {
        this.number = number;
        this.retryable = kind == Kind.PASSING || kind == Kind.PASSING_UNKNOWN;
        this.mayTakeEffect = kind == Kind.FINAL_UNKNOWN || kind == Kind.PASSING_UNKNOWN;
        this.meaning = meaning;
        this.advice = advice;
    }

    /** Returns the number on the wire. */
    public int number() {
        return number;
    }

    /** Whether the same request may succeed later without a change by the caller. */
    public boolean retryable() {
        return retryable;
    }

    /** Whether a failed request may still take effect (UNKNOWN), if its failure does not say. */
    public boolean mayTakeEffect() {
        return mayTakeEffect;
    }

    /** Returns one sentence for the reference page of error codes. */
    public String meaning() {
        return meaning;
    }

    public String advice() {
        return advice;
    }

    /** Returns the code with this number, or null if this version does not know it. */
    public static @Nullable ErrorCode of(int number) {
        return BY_NUMBER.get(number);
    }
}
