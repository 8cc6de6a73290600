package io.hadron.core.consumer.model;

/**
 * The current status of a member.
 *
 * @param credit number of messages that the member still accepts
 * @param inFlight number of messages that the member holds unsettled
 */
public record MemberStatus(long member, int credit, long inFlight) {}
