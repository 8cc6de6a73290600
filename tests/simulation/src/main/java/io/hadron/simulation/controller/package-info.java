/**
 * The simulated cluster controller: a linearizable log of commands. Its leader is sometimes
 * unavailable, and its decisions reach the nodes late. The consensus inside the controller is not
 * simulated.
 */
@NullMarked
package io.hadron.simulation.controller;

import org.jspecify.annotations.NullMarked;
