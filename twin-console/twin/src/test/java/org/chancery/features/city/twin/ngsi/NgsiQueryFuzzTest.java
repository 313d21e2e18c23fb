package org.chancery.features.city.twin.ngsi;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.chancery.testkit.FuzzHarness;
import org.junit.jupiter.api.Test;

/** Fuzzes the NGSI-LD query language, and geo-queries in their JSON form. */
class NgsiQueryFuzzTest implements FuzzHarness.FuzzTarget {

    private final JsonLdContext context = JsonLdContext.city("https://city.example");

    @Test
    void corpusCausesNoCrash() throws IOException {
        FuzzHarness.replayCorpus(this);
    }

    @Override
    public void parse(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            if (text.startsWith("{")) {
                GeoQuery.parse(NgsiJson.parse(input, NgsiException.Kind.BAD_DATA), context);
            } else {
                NgsiQueryParser.parse(text, context);
            }
        } catch (NgsiException expected) {
            // the documented rejection
        }
    }
}
