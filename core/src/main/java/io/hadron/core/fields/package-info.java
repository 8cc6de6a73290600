/**
 * The definitions of the kinds of documents. Each has a table of fields, and the rules between
 * them. The parser, the renderer, the differences of a plan, the JSON Schema and the clients' view
 * of a document all use these tables.
 */
@NullMarked
package io.hadron.core.fields;

import org.jspecify.annotations.NullMarked;
