package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The syntax of the patterns in roles. Each method returns its argument, or throws an
 * IllegalArgumentException that describes the error.
 */
public final class RolePatterns {
    private static final int MAX_TOPIC = 255;

    private RolePatterns() {}

    public static String namespace(String pattern) {
        if (!pattern.equals(NamespaceName.SYSTEM.value())) {
            refuse(pattern, Names.namespaceProblem(example(pattern)));
        }
        return pattern;
    }

    static String object(String pattern) {
        refuse(pattern, Names.streamProblem(example(pattern)));
        return pattern;
    }

    /** Accepts {@code pipeline/stage}, and every prefix of it that ends with a star. */
    static String stage(String pattern) {
        String[] parts = example(pattern).split("/", 2);
        refuse(pattern, Names.objectProblem(parts[0]));
        if (parts.length == 2) {
            var _ = StageSpec.checkName(parts[1]);
        } else if (!pattern.endsWith("*")) {
            refuse(pattern, "write PIPELINE/STAGE, or " + pattern + "/* for all its stages");
        }
        return pattern;
    }

    static String topic(String pattern) {
        if (pattern.length() > MAX_TOPIC) {
            refuse(pattern, "a topic has at most " + MAX_TOPIC + " characters");
        }
        if (!AccessText.isPrintable(pattern) || pattern.chars().anyMatch(Character::isSpaceChar)) {
            refuse(pattern, "a topic has no spaces or control characters");
        }
        String[] words = pattern.split("\\.", -1);
        for (int i = 0; i < words.length; i++) {
            String word = words[i];
            boolean wildcard = word.equals("*") || (word.equals(">") && i == words.length - 1);
            if (word.isEmpty()) {
                refuse(pattern, "a topic consists of words with single dots between them");
            } else if (!wildcard && (word.contains("*") || word.contains(">"))) {
                refuse(pattern, "* and > stand for whole words, and > must be the last word");
            }
        }
        return pattern;
    }

    /** Returns a name that the pattern matches. */
    private static String example(String pattern) {
        int star = pattern.indexOf('*');
        if (star >= 0 && star < pattern.length() - 1) {
            refuse(pattern, "* may only be the last character");
        }
        return pattern.replace('*', 'x');
    }

    private static void refuse(String pattern, @Nullable String problem) {
        if (problem != null) {
            throw new IllegalArgumentException("pattern " + Names.quoted(pattern) + ": " + problem);
        }
    }
}
