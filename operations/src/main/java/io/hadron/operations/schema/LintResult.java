package io.hadron.operations.schema;

import io.hadron.operations.ProblemRow;
import java.util.List;

/**
 * The result of checking documents without a cluster.
 *
 * @param documents the number of well-formed documents
 * @param problems the faults that apply would refuse
 * @param warnings valid settings that may surprise, for people
 */
public record LintResult(int documents, List<ProblemRow> problems, List<String> warnings) {}
