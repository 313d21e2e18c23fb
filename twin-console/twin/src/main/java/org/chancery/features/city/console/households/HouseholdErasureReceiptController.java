package org.chancery.features.city.console.households;

import jakarta.annotation.security.PermitAll;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.HouseholdService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the certificates of households' erasures. */
@RestController
@PermitAll
record HouseholdErasureReceiptController(Engine engine) {

    @GetMapping("/receipts/erasures/households/{id}")
    ResponseEntity<byte[]> certificate(@PathVariable String id) {
        return ErasureLinks.download(id, engine.service(HouseholdService.class)::certificate);
    }
}
