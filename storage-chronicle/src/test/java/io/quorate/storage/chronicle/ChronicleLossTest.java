package io.quorate.storage.chronicle;

import io.quorate.storage.segment.LossContract;

class ChronicleLossTest extends LossContract {
    ChronicleLossTest() {
        super(ChronicleSegments::new, 64 << 10, 2);
    }
}
