/**
 * One process of the simulated cluster: the server's drivers on simulated disk and network, the
 * access of clients to it, and the audit that watches all processes.
 */
@NullMarked
package io.hadron.simulation.broker;

import org.jspecify.annotations.NullMarked;
