/**
 * The check of rights. An operation states its {@link io.hadron.server.api.access.Needs}; the
 * {@link io.hadron.server.api.access.Guard} resolves them to named objects, and asks the {@link
 * io.hadron.server.api.access.Policy}.
 */
@NullMarked
package io.hadron.server.api.access;

import org.jspecify.annotations.NullMarked;
