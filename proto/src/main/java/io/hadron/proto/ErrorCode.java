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
    OK(0, false, false, "The request succeeded.", ""),

    // 1-99: protocol and connection
    INVALID_FRAME(
            1,
            false,
            false,
            "A frame violates the protocol.",
            "Use a current Hadron client, and check that no proxy changes the data on the"
                    + " connection."),
    UNSUPPORTED_VERSION(
            2,
            false,
            false,
            "Client and server have no protocol version in common.",
            "Upgrade the older of the two; the message names the versions of both."),
    FRAME_TOO_LARGE(
            3,
            false,
            false,
            "A frame is larger than the node's limit.",
            "Send smaller batches, or raise limits.maxFrame on every node."),
    NOT_HADRON(
            4,
            false,
            false,
            "The broker port received data in another protocol.",
            "For HTTP, use the admin port (7480 by default)."),
    UNKNOWN_METHOD(
            5,
            false,
            false,
            "The node does not know this kind of request.",
            "Upgrade the node, or use a client of its version."),
    INVALID_REQUEST(
            6,
            false,
            false,
            "A field of the request is missing or invalid.",
            "The message names the field."),
    CONNECTION_LOST(
            7,
            true,
            true,
            "The connection broke before the response arrived.",
            "Retry; idempotent producers never duplicate."),
    TIMEOUT(
            8,
            true,
            true,
            "The response did not arrive in time.",
            "Retry, or allow more time with --timeout."),
    OVERLOADED(
            9,
            true,
            false,
            "The node has too many requests queued.",
            "Retry with back-off; add partitions or nodes if this lasts."),
    SHUTTING_DOWN(
            10,
            true,
            false,
            "The node is stopping.",
            "Retry; clients find the new leader automatically."),
    NOT_READY(
            11,
            true,
            false,
            "The node is still opening its storage.",
            "Wait until /ready answers 200."),
    UNAUTHORIZED(
            12,
            false,
            false,
            "The node may not join: it was started with another secret, or the cluster has no"
                    + " secret.",
            "Start all nodes with the same cluster.secret."),
    CANCELLED(
            13,
            false,
            true,
            "The caller cancelled the request or closed the client.",
            "None needed."),
    TOO_MANY_CHANNELS(
            14,
            false,
            false,
            "The connection has too many open channels or requests.",
            "Open another connection, or close unused channels."),
    WRONG_CLUSTER(
            15,
            false,
            false,
            "The address now belongs to another cluster.",
            "Correct the addresses, or create a new client for the new cluster; it has no data that"
                    + " was published to the old one."),

    // 100-199: names and schema
    UNKNOWN_STREAM(
            100,
            false,
            false,
            "The stream does not exist.",
            "Create it: hadron apply -f FILE, or hadron sub STREAM --create."),
    UNKNOWN_GROUP(
            101,
            false,
            false,
            "The consumer group does not exist on this stream.",
            "Create it: hadron apply -f FILE, or hadron sub STREAM --group G --create."),
    UNKNOWN_NAMESPACE(
            102,
            false,
            false,
            "The namespace does not exist.",
            "Create it with a document of kind Namespace."),
    UNKNOWN_PARTITION(
            103,
            true,
            false,
            "The partition does not exist, or its stream was deleted.",
            "None needed: clients refresh their metadata automatically."),
    UNKNOWN_OBJECT(
            104,
            false,
            false,
            "The object does not exist.",
            "List the existing objects: hadron get."),
    INVALID_NAME(
            105,
            false,
            false,
            "A name breaks the naming rules.",
            "Namespaces: 1-63 of a-z 0-9 -, no hyphen at an end. Others: 1-100 of a-z A-Z 0-9 - _"
                    + " ."),
    INVALID_DDL(
            106,
            false,
            false,
            "The documents contain errors.",
            "Fix the errors listed with file and line, then apply again. Nothing was changed."),
    DATA_LOSS_NOT_ALLOWED(
            107,
            false,
            false,
            "The change loses data, and the request does not allow that for the object.",
            "To allow it, add --allow-data-loss KIND/NAMESPACE/NAME."),
    REVISION_CONFLICT(
            108,
            false,
            false,
            "The object was changed in the meantime, or another branch manages it.",
            "Plan again from the current state; --take-over assigns the object to your branch."),
    NOT_AVAILABLE_YET(
            109,
            false,
            false,
            "This version does not support the feature yet.",
            "See the list of missing features in the README."),
    IN_USE(
            110,
            false,
            false,
            "Another object depends on this object.",
            "First delete or change the object that the message names."),
    LIMIT_EXCEEDED(
            111,
            false,
            false,
            "The request exceeds the allowed number of objects, partitions or members.",
            "The message names the limit and its setting."),

    // 200-299: replication and leadership
    NOT_LEADER(
            200,
            true,
            false,
            "Another node leads this partition.",
            "None needed: clients refresh their metadata automatically."),
    STALE_TERM(
            201,
            true,
            false,
            "The message is from an older term.",
            "None needed: clients refresh their metadata automatically."),
    UNAVAILABLE(
            202,
            true,
            false,
            "The partition has no leader that can serve at the moment.",
            "Retry; if this lasts, see hadron cluster status."),
    NOT_ENOUGH_REPLICAS(
            203,
            true,
            true,
            "Too few replicas confirmed the write in time for the requested acks level.",
            "Retry; check the nodes with hadron node list."),
    LEADER_CHANGED(
            204,
            true,
            true,
            "The leader changed after it had accepted the write.",
            "Retry; idempotent producers never duplicate."),
    CONTROLLER_UNAVAILABLE(
            205,
            true,
            true,
            "The cluster controller did not confirm the change in time.",
            "Retry with the same request id."),

    // 300-399: produce and storage
    RECORD_TOO_LARGE(
            300,
            false,
            false,
            "A record is larger than the stream's limit.",
            "Split the record, or raise the stream's maxRecordSize."),
    BATCH_TOO_LARGE(
            301,
            false,
            false,
            "A batch is larger than the node's limit.",
            "Lower the publisher's batchBytes, or raise limits.maxBatch."),
    CORRUPT_BATCH(
            302,
            false,
            false,
            "The checksum of a record batch does not match its data.",
            "Check memory and network of the producer, then send the records again from their"
                    + " source."),
    INVALID_BATCH(
            303,
            false,
            false,
            "A record batch has an invalid format.",
            "The message names the field; use a current client."),
    UNSUPPORTED_CODEC(
            304, false, false, "The compression codec is not supported.", "Use none, lz4 or zstd."),
    DECOMPRESSION_LIMIT(
            305,
            false,
            false,
            "A batch exceeds the size limit when it is decompressed.",
            "Send smaller batches."),
    OUT_OF_ORDER_SEQUENCE(
            306,
            false,
            false,
            "A batch arrived before an earlier batch of the same producer.",
            "None needed: clients send the batches again in order."),
    STALE_PRODUCER(
            307,
            false,
            false,
            "The producer id or epoch is no longer valid.",
            "Open a new publisher."),
    STORAGE_FULL(
            308,
            true,
            false,
            "The disk is above its high-water mark.",
            "Free space, shorten the retention, or add disk space; publishing then resumes"
                    + " automatically."),
    OFFSET_OUT_OF_RANGE(
            309,
            false,
            false,
            "The offset does not exist, or its record was already deleted.",
            "The message names the first offset that exists."),
    STORAGE_DAMAGED(
            310,
            false,
            false,
            "Stored data is damaged: its checksum does not match.",
            "With three replicas, the damaged copy is replaced automatically. Otherwise see \"A"
                    + " damaged store\" in the operations guide."),
    STORAGE_FAILED(
            311,
            false,
            true,
            "A write to the disk failed, and the node stops.",
            "See the node's log. The failed write may still take effect."),
    BACKPRESSURE(
            312,
            true,
            false,
            "Too many writes are waiting to become durable.",
            "Retry with back-off; clients do so automatically."),
    INVALID_TIMESTAMP(
            313,
            false,
            false,
            "The timestamp of a record is before 1990 or in the future. Usually its unit is not"
                    + " milliseconds, or a clock is wrong.",
            "Use milliseconds since 1970, and check the producer's clock."),
    PARTITIONS_CHANGED(
            314,
            true,
            false,
            "The number of partitions changed after the client had chosen the partition of the"
                    + " record.",
            "None needed: clients choose the partition again."),
    DUPLICATE_ID(
            315,
            false,
            false,
            "The OutTable stream has a record with this id, and the client cannot handle that.",
            "Use a newer client: it reports a duplicate in the receipt."),
    ID_TOO_OLD(
            316,
            false,
            false,
            "The id lies beyond the horizon of the OutTable stream, which may have stored it before.",
            "Check whether the record was published; if not, publish it with a new id and time."),
    ID_IN_TRANSACTION(
            317,
            true,
            false,
            "An open transaction holds a record with this id.",
            "Try again when the transaction has ended; hadron tx list shows it."),
    INVALID_ID(
            318,
            false,
            false,
            "The record lacks an id of the kind that the OutTable stream needs.",
            "Set it with Event.id, pub --id or --id-field, or the field id of a line of JSON."),

    // 400-499: consumer groups
    STALE_DELIVERY(
            400,
            false,
            false,
            "The message was taken back from the consumer before it was settled, because of a"
                    + " timeout, seek or restart.",
            "None needed: the message is delivered again."),
    UNKNOWN_CHANNEL(
            401,
            false,
            false,
            "The connection has no channel with this number.",
            "Subscribe again."),
    GROUP_DELETED(
            402,
            false,
            false,
            "The consumer group was deleted.",
            "Create it again, or stop the consumer."),
    GROUP_FULL(
            403,
            false,
            false,
            "The consumer group has too many consumers on the partition.",
            "Close some consumers; a group may have 10,000 on one partition."),
    NOT_DELAYED(
            404,
            false,
            false,
            "The message is not delayed in this group, or no longer.",
            "hadron group delayed lists the delayed messages; hadron explain tells the state of any message."),

    // 500-599: transactions
    ROLLED_BACK(
            500,
            true,
            false,
            "The transaction was rolled back: none of its records or acks take effect.",
            "Run it again; inTransaction does so if the cause is temporary."),
    TRANSACTION_EXPIRED(
            501,
            false,
            false,
            "The transaction was open for longer than its time limit.",
            "Commit sooner, or begin it with a longer timeout, up to 15 minutes."),
    TRANSACTION_ABORTED(
            502,
            false,
            false,
            "An operator, a request for its outcome, or retention ended the open transaction.",
            "The message names the cause."),
    TRANSACTION_ENDED(
            503,
            false,
            false,
            "The transaction has already ended, or its commit has begun.",
            "Begin a new transaction; hadron tx outcome ID tells the outcome of this one."),
    TRANSACTION_TOO_LARGE(
            504,
            false,
            false,
            "The transaction exceeds a limit on its records, bytes, statements or partitions.",
            "Split the work into several transactions."),
    TOO_MANY_TRANSACTIONS(
            505,
            true,
            false,
            "The client or the controller has too many unfinished transactions.",
            "Commit or close transactions; hadron tx list shows them."),
    UNKNOWN_TRANSACTION(
            506,
            false,
            false,
            "The cluster has never given out this transaction id.",
            "Check the id and the cluster."),
    MESSAGE_LOCKED(
            507,
            true,
            false,
            "The ack of the message is part of a transaction whose end the group has not seen yet.",
            "None needed: clients try again."),

    INTERNAL(
            900,
            false,
            true,
            "An internal error: Hadron has a defect.",
            "Report it, with the message.");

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

    ErrorCode(int number, boolean retryable, boolean mayTakeEffect, String meaning, String advice) {
        this.number = number;
        this.retryable = retryable;
        this.mayTakeEffect = mayTakeEffect;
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

    /**
     * Whether a request that failed with this code may still take effect (UNKNOWN), if the failure
     * itself does not say so.
     */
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
