package io.quorate.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FigureFormatTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0", "5, 5.000", "171.4, 171.4", "171.44999, 171.4", "0.0230049, 0.02300",
        "38.9, 38.90", "9999, 9999", "41234.7, 41.23k", "412345, 412.3k", "1204000, 1.204M",
        "-171.4, -171.4", "NaN, -", "Infinity, inf"})
    void aFigureHasFourDigits(final double value, final String shown) {
        assertEquals(shown, FigureFormat.of(value));
    }

    @ParameterizedTest
    @CsvSource({
        "4.53, 4.01, 5.11, 4.5 (4.0 to 5.1)", "99.34, 76.64, 128.8, 99 (77 to 129)",
        "1254, 1219, 1290, 1250 (1220 to 1290)",
        "0.2354, 0.2341, 0.2367, 0.2354 (0.2341 to 0.2367)",
        "1111000, 881100, 1400000, 1.11M (0.88M to 1.40M)",
        "245400, 206800, 291200, 250k (210k to 290k)", "5, 5, 5, 5.00 (5.00 to 5.00)",
        "5.2, 0.0031, 87234.5, 5 (0.003 to 87230)", "171.44, 0, Infinity, 171",
        "41234, 0, Infinity, 41.2k", "0, NaN, NaN, 0", "NaN, NaN, NaN, -"})
    void aFigureHasNoMoreDigitsThanItsIntervalAllows(final double estimate, final double low,
            final double high, final String shown) {
        assertEquals(shown, FigureFormat.of(new Interval(estimate, low, high)));
    }

    @ParameterizedTest
    @CsvSource({"0.05, 5 %", "0.025, 2.5 %", "0.311, 31 %", "0.0004, 0 %", "3.4, 340 %"})
    void aShareIsAPercentage(final double share, final String shown) {
        assertEquals(shown, FigureFormat.percent(share));
    }
}
