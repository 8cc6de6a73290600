package io.hadron.bench;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the sizes and durations of options, for instance {@code 64KiB} or {@code 5ms}. */
final class Amounts {
    private Amounts() {}

    /** A size in bytes, at most {@link Integer#MAX_VALUE}. */
    static final class Size implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return amount(text, "a size such as 64KiB", () -> DataSize.parse(text).toInt());
        }
    }

    /** A duration that can be counted in nanoseconds. No load runs for months, so M is minutes. */
    static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            String lower = text.toLowerCase(Locale.ROOT);
            return amount(
                    text,
                    "a duration such as 5ms",
                    () -> Duration.ofNanos(DurationText.parseExact(lower).toNanos()));
        }
    }

    private static <T> T amount(String text, String wanted, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (ArithmeticException e) {
            throw new TypeConversionException("'" + text + "' is too large");
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException("'" + text + "' is not " + wanted);
        }
    }
}
