package io.quorate.storage.mapped;

import io.quorate.storage.segment.DurabilityTableContract;

class MappedDurabilityTableTest extends DurabilityTableContract {
    MappedDurabilityTableTest() {
        super(MappedSegmentDirectory::new);
    }
}
