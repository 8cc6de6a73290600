package io.hadron.server.api;

/** The entry that an allowed request leaves in the audit trail. Refusals are always recorded. */
enum Audited {
    CHANGE,
    LOGIN,
    READ,
    NOT
}
