package io.hadron.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict of the pipeline demo can fail. */
class OrderStreamTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PAYMENTS  | receipt 11;receipt 1         | true
                    PAYMENTS  | receipt 1                    | false
                    REFUNDS   | receipt 1                    | true
                    REFUNDS   | receipt 1;receipt 1          | false
                    REFUNDS   | receipt 1;receipt 11         | false
                    SHIPMENTS | seat 11A, seat 11B, seat 11C | true
                    SHIPMENTS | seat 11B, seat 11A, seat 11C | false
                    """)
    void eachOrderIsShippedOrRefundedOnce(OrderStream stream, String values, boolean right) {
        List<TicketOrder> orders = List.of(TicketOrder.EVENTFUL, new TicketOrder(11));

        assertThat(stream.isRight(orders, List.of(values.split(";")))).isEqualTo(right);
    }
}
