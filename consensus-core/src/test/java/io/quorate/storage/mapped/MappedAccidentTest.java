package io.quorate.storage.mapped;

import io.quorate.storage.segment.AccidentContract;

class MappedAccidentTest extends AccidentContract {
    MappedAccidentTest() {
        super(MappedSegmentDirectory::new, 8 << 10, 10);
    }
}
