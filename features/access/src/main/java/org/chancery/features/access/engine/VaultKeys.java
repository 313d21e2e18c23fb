package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.spi.module.SubjectErasureWorkflow;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/** Finds the subject keys of a person's vaults. Their ids derive from the person's own key, and so name nobody. */
record VaultKeys(SubjectKeyStore keys, SubjectErasureWorkflow erasures) {

    /** Returns the id of the key of the present or next vault; empty if the person has no key. */
    Optional<String> findKeyId(Connection connection, String personId) {
        return listKeyIds(connection, personId).stream().findFirst();
    }

    Optional<VaultCipher> find(Connection connection, String personId) {
        return findKeyId(connection, personId)
                .flatMap(keys::findCached)
                .flatMap(vault -> keys.findCached(personId).map(owner -> new VaultCipher(owner, vault)));
    }

    VaultCipher getOrCreate(Connection connection, String personId) {
        byte[] owner = keys.create(personId);
        return new VaultCipher(
                owner, keys.create(findKeyId(connection, personId).orElseThrow()));
    }

    List<SubjectErasure> listErasures(Connection connection, String personId) {
        return listKeyIds(connection, personId).stream()
                .flatMap(id -> erasures.findActive(connection, id).stream())
                .toList();
    }

    /** Newest first. A vault ends when its erasure is decided, or when its key is gone, as after a restore. */
    private List<String> listKeyIds(Connection connection, String personId) {
        List<String> ids = new ArrayList<>();
        keys.findCached(personId).ifPresent(owner -> {
            do {
                ids.addFirst("vault:" + AccessLog.encode(Sha256.hmac(owner, "vault " + ids.size())));
            } while (hasEnded(connection, ids.getFirst()));
        });
        return ids;
    }

    private boolean hasEnded(Connection connection, String id) {
        return erasures.findActive(connection, id).isPresent()
                || keys.findCached(id).isEmpty() && keys.isErased(id);
    }
}
