package io.hadron.storage;

/** The parts of a control group whose deleted values must leave the disk. */
public enum UserData {
    /** Bookkeeping, such as acks. Nearly every file has some, and it is soon deleted. */
    NONE,
    LOG,
    LOG_AND_STATE
}
