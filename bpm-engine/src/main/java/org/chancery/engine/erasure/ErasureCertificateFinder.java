package org.chancery.engine.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.Connection;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService.Erasure;
import org.chancery.engine.json.JsonCodec;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;

/** Finds the latest record of an erasure's execution. */
public final class ErasureCertificateFinder {

    private final Ledger ledger;

    public ErasureCertificateFinder(Ledger ledger) {
        this.ledger = ledger;
    }

    /** @throws EngineException.NotFound if there is no such record yet */
    long findLeaf(Connection connection, Erasure erasure) {
        return new CaseLeafRepository(connection)
                .findByCase(erasure.caseNumber()).reversed().stream()
                        .filter(leaf -> recordsErasure(leaf, erasure.id()))
                        .findFirst()
                        .orElseThrow(() -> new EngineException.NotFound("certificate", erasure.id()));
    }

    Receipt receipt(long leaf) {
        return ledger.receipt(leaf);
    }

    private boolean recordsErasure(long leaf, String erasure) {
        for (JsonNode transition : JsonCodec.parseRecord(ledger.leaf(leaf)).path("transitions")) {
            if (transition.path("type").asText().equals(ErasureEventRecorder.ERASED)
                    && transition.path("erasure").asText().equals(erasure)) {
                return true;
            }
        }
        return false;
    }
}
