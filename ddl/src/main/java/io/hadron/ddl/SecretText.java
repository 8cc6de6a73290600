package io.hadron.ddl;

import io.hadron.core.model.Names;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes the usual forms of secrets, since everybody who may view a document can read it. */
final class SecretText {
    private static final Pattern NAME =
            Pattern.compile(
                    "(.*\\.)?(secret|token|authorization|pwd)|.*(password|passwd|passphrase|jaas\\.?config|client\\.?secret"
                            + "|(secret|access|api|private)\\.?key|(access|api|auth|bearer|session)token)");
    private static final Pattern LOGIN = Pattern.compile("://[^/@:\\s]*+:[^/@\\s]*+@");
    private static final Pattern PARAMETER = Pattern.compile("[?&;(,]([-\\w.]++)=");

    private SecretText() {}

    static boolean isSecretName(String name) {
        return name.length() <= Names.MAX_LONG
                && NAME.matcher(name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "")).matches();
    }

    /** Returns true for an address with a password, before its host or as a parameter. */
    static boolean holdsSecret(String value) {
        return LOGIN.matcher(value).find()
                || PARAMETER
                        .matcher(value)
                        .results()
                        .anyMatch(found -> isSecretName(found.group(1)));
    }
}
