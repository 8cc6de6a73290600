package io.hadron.operations.link;

import java.util.ArrayList;
import java.util.List;

/** The documents that {@code link mirror} would apply, and what they leave out. */
record MirrorDraft(String yaml, List<String> warnings, List<Omission> omissions) {
    /** Returns the lines for people. */
    List<String> notes() {
        List<String> lines = new ArrayList<>(warnings);
        if (!omissions.isEmpty()) {
            lines.add("These do not carry over as they are:");
            omissions.forEach(each -> lines.add("  " + each.line()));
        }
        return lines;
    }
}
