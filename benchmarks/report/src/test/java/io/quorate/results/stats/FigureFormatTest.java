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
        "4.53, 4.01, 5.11, 4.53 (4.01 to 5.11)", "99.34, 76.64, 128.8, 99.3 (76.6 to 128.8)",
        "1254, 1219, 1290, 1250 (1220 to 1290)", "364, 250, 530, 364 (250 to 530)",
        "1111000, 881100, 1400000, 1.11M (0.88M to 1.40M)",
        "245400, 206800, 291200, 245k (207k to 291k)", "5, 5, 5, 5.00 (5.00 to 5.00)",
        "171.44, 0, Infinity, 171",
        "41234, 0, Infinity, 41.2k", "0, NaN, NaN, 0", "NaN, NaN, NaN, -"})
    void aFigureHasThreeDigitsHoweverWideItsInterval(final double estimate, final double low,
            final double high, final String shown) {
        assertEquals(shown, FigureFormat.of(new Interval(estimate, low, high)));
    }

    @ParameterizedTest
    @CsvSource({"0.05, 5 %", "0.025, 2.5 %", "0.311, 31 %", "0.0004, 0 %", "3.4, 340 %"})
    void aShareIsAPercentage(final double share, final String shown) {
        assertEquals(shown, FigureFormat.percent(share));
    }
}
