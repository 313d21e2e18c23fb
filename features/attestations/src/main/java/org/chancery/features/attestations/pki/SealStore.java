package org.chancery.features.attestations.pki;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.cert.X509CRLHolder;
import org.chancery.engine.api.EngineException;

/** The office's keys, by alias. A department's alias is its code, with {@value #SM2_SUFFIX} for an SM2 key. Thread-safe. */
public interface SealStore {

    /** Signs credentials, status lists and endorsements. Must be P-256. */
    String ISSUER = "issuer";

    /** Seals dossiers. */
    String OFFICE = "office";

    /** Signs time stamps if no authority is configured. */
    String TIME_STAMPS = "tsa";

    String SM2_SUFFIX = "-sm2";

    Optional<Seal> find(String alias);

    /** Returns the {@link #ISSUER} key, and its predecessors, whose credentials are still valid. */
    List<Seal> issuerKeys();

    /** Returns a department's P-256 key, and its predecessors, whose aliases end with a hyphen and a year. */
    default List<Seal> departmentKeys(String department) {
        return find(department).stream().toList();
    }

    /** Returns the lists to embed in a signature, for validators that cannot fetch them. */
    default List<X509CRLHolder> revocationLists(Instant now) {
        return List.of();
    }

    /** @throws EngineException.NotPermitted if there is no such key */
    default Seal require(String alias) {
        return find(alias).orElseThrow(() -> new EngineException.NotPermitted("seal.missing", Map.of("name", alias)));
    }
}
