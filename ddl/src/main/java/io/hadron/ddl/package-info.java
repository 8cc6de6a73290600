/**
 * Parses and writes DDL documents, and reads the YAML of settings. The server and offline checks
 * share this code.
 */
@NullMarked
package io.hadron.ddl;

import org.jspecify.annotations.NullMarked;
