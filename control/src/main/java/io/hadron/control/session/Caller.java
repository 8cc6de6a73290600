package io.hadron.control.session;

/**
 * The client at the other end of one connection.
 *
 * @param connection identifies the connection on this node; never reused while the process lives
 * @param name the name that the client gave itself, escaped for logs
 * @param address the client's host and port
 */
public record Caller(long connection, String name, String address) {}
