package org.chancery.engine.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.chancery.testkit.FuzzHarness;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzzes the parsers and rules that every deployed file passes first. They report findings and never throw. */
class ModelFuzzTest implements FuzzHarness.FuzzTarget {

    private final ModelRuleChecker checker = new ModelRuleChecker(Set.of(), Map.of());

    @Test
    @Tag(Suite.FAULTS)
    void corpusCausesNoCrash() throws IOException {
        FuzzHarness.replayCorpus(this);
    }

    @Override
    public void parse(byte[] input) {
        String text = new String(input, StandardCharsets.ISO_8859_1);
        String xmlType = text.contains("/DMN/") ? "dmn" : "bpmn";
        String otherType = text.startsWith("{") ? "form" : "properties";
        checker.check(Map.of("fuzzed." + (text.startsWith("<") ? xmlType : otherType), input), key -> false);
    }
}
