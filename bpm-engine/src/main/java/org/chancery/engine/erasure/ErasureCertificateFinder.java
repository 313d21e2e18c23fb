package org.chancery.engine.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.sql.Connection;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService.Erasure;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;

/** Finds the latest record of an erasure's execution. */
public final class ErasureCertificateFinder {

    private static final ObjectMapper JSON = new ObjectMapper();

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
        try {
            for (JsonNode transition :
                    JSON.readTree(ledger.leaf(leaf).publicPart()).path("transitions")) {
                if (transition.path("type").asText().equals(ErasureEventRecorder.ERASED)
                        && transition.path("erasure").asText().equals(erasure)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf + " is not a record", e);
        }
    }
}
