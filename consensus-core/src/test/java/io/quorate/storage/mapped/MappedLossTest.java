package io.quorate.storage.mapped;

import io.quorate.storage.segment.LossContract;

class MappedLossTest extends LossContract {
    MappedLossTest() {
        super(MappedSegmentDirectory::new, 8 << 10, 4);
    }
}
