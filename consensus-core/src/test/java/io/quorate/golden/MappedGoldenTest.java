package io.quorate.golden;

/** The directories of storage = mapped. */
class MappedGoldenTest extends GoldenContract {
    MappedGoldenTest() {
        super("mapped");
    }
}
