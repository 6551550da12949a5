package io.quorate.storage.chronicle;

import io.quorate.storage.segment.AccidentContract;

class ChronicleAccidentTest extends AccidentContract {
    ChronicleAccidentTest() {
        super(ChronicleSegments::new, 64 << 10, 2);
    }
}
