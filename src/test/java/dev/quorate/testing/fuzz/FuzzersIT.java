package dev.quorate.testing.fuzz;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class FuzzersIT {

    @TestFactory
    Stream<DynamicTest> findNoFaultInTheirBriefRounds() {
        return FuzzersTest.findNoFault(1);
    }
}
