package io.hadron.core.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks the names and texts of credentials and issuers. Errors are IllegalArgumentExceptions with
 * a message for users.
 */
public final class AccessText {
    /** The most roles of a user or token. */
    public static final int MAX_ROLES = 32;

    /** The longest claim, value, audience, subject or address, in characters. */
    public static final int MAX_TEXT = 1_024;

    private static final Pattern SECRET = Pattern.compile("hadron_\\S{40}");

    private AccessText() {}

    /**
     * Returns the name of a user, token or role. A secret that was typed in its place is not
     * echoed.
     */
    public static String name(String name) {
        if (SECRET.matcher(name).find()) {
            throw new IllegalArgumentException("expected a name, found the secret of a token");
        }
        return ObjectName.plain(name).value();
    }

    /** Returns the roles of a user or token, each once. */
    public static List<String> roles(List<String> roles) {
        Range.check("number of roles", roles.size(), 1, MAX_ROLES);
        return roles.stream().map(AccessText::name).distinct().toList();
    }

    /** Returns the id of a caller, which may contain an issuer's name and a subject. */
    public static String caller(String id) {
        Range.check("length of a caller's id", id.length(), 1, 2L * MAX_TEXT);
        return id;
    }

    /** Returns a text that fits on one line and is not empty. */
    public static String line(String text) {
        Range.check("length", text.length(), 1, MAX_TEXT);
        if (!isPrintable(text)) {
            throw new IllegalArgumentException(
                    Names.quoted(text) + " has a line break or a control character");
        }
        return text;
    }

    static boolean isPrintable(String text) {
        return text.codePoints()
                .noneMatch(c ->
                        Character.isISOControl(c)
                                || Character.getType(c) == Character.SURROGATE
                                || "\u2028\u2029\ufeff\ufffe\uffff".indexOf(c) >= 0);
    }
}
