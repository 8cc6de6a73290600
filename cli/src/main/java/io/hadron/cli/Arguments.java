package io.hadron.cli;

import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Restores arguments that Java could not decode. If the locale's character set lacks a byte, Java
 * puts a substitute character in its place; on Linux, {@code /proc/self/cmdline} still has the
 * original bytes.
 */
final class Arguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final char SUBSTITUTE = '\ufffd';

    private Arguments() {}

    /**
     * Returns the arguments decoded as UTF-8.
     *
     * @param decoded the arguments as Java decoded them
     * @throws OperationFailure if an argument is not UTF-8 text
     */
    static String[] asTyped(String[] decoded) {
        if (!mayBeDamaged(decoded) || !Files.isReadable(COMMAND_LINE)) {
            return decoded;
        }
        try {
            return decode(Files.readAllBytes(COMMAND_LINE), decoded);
        } catch (IOException e) {
            return decoded;
        }
    }

    /** In an ASCII locale, Java's substitute character is a question mark. */
    private static boolean mayBeDamaged(String[] decoded) {
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        boolean ascii = charset.equals(StandardCharsets.US_ASCII);
        for (String argument : decoded) {
            if (argument.indexOf(SUBSTITUTE) >= 0 || (ascii && argument.indexOf('?') >= 0)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Replaces the damaged arguments.
     *
     * @param commandLine all words of the process, each followed by a zero byte; the last ones are
     *     the arguments
     */
    static String[] decode(byte[] commandLine, String[] decoded) {
        List<byte[]> words = words(commandLine);
        int first = words.size() - decoded.length;
        if (first < 0) {
            return decoded;
        }
        String[] typed = decoded.clone();
        for (int i = 0; i < typed.length; i++) {
            if (typed[i].indexOf(SUBSTITUTE) >= 0 || typed[i].indexOf('?') >= 0) {
                typed[i] = text(words.get(first + i), i + 1, decoded[i]);
            }
        }
        return typed;
    }

    private static List<byte[]> words(byte[] commandLine) {
        List<byte[]> words = new ArrayList<>();
        int begin = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] == 0) {
                words.add(Arrays.copyOfRange(commandLine, begin, i));
                begin = i + 1;
            }
        }
        return words;
    }

    private static String text(byte[] word, int number, String shown) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(word)).toString();
        } catch (CharacterCodingException e) {
            throw new OperationFailure(
                    FailureKind.USAGE,
                    "argument " + number + " is not UTF-8 text: " + shown,
                    "pass binary values in a file or on standard input",
                    e);
        }
    }
}
