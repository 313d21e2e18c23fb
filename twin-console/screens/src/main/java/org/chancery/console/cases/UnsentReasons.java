package org.chancery.console.cases;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.cases.CaseCertificationService;

/** Preserves typed but unsent reasons across redraws while the view shows the same case. */
class UnsentReasons {

    private final Map<CaseCertificationService.FindingRef, String> texts = new HashMap<>();

    String get(CaseCertificationService.FindingRef location) {
        return texts.getOrDefault(location, "");
    }

    void put(CaseCertificationService.FindingRef location, String text) {
        texts.put(location, text);
    }
}
