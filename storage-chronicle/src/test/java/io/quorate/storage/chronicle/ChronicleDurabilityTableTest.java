package io.quorate.storage.chronicle;

import io.quorate.storage.segment.DurabilityTableContract;

class ChronicleDurabilityTableTest extends DurabilityTableContract {
    ChronicleDurabilityTableTest() {
        super(ChronicleSegments::new);
    }
}
