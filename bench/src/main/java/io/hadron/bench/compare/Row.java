package io.hadron.bench.compare;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One line of a report.
 *
 * @param other values of the broker that Hadron is compared with; may be empty
 */
record Row(
        String id,
        String title,
        String unit,
        Samples hadron,
        Samples other,
        Bar bar,
        Side otherSide) {
    /** Creates a line that compares Hadron with Kafka. */
    Row(String id, String title, String unit, Samples hadron, Samples kafka, Bar bar) {
        this(id, title, unit, hadron, kafka, bar, Side.KAFKA);
    }

    /** Creates a line without another broker. */
    Row(String id, String title, String unit, Samples hadron, Bar bar) {
        this(id, title, unit, hadron, new Samples(List.of()), bar);
    }

    Row(String id, String title, String unit, double figure, Bar bar) {
        this(id, title, unit, new Samples(List.of(figure)), bar);
    }

    /** Returns Hadron's median divided by the other one; NaN = a value is missing. */
    @JsonProperty
    double ratio() {
        return hadron.median() / other.median();
    }

    /** Returns whether the condition is met. A missing value does not meet it. */
    @JsonProperty
    boolean holds() {
        return !hadron.isEmpty() && bar.holds(hadron.median(), other.median());
    }
}
