package org.chancery.features.access.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.privacy.ShardScopedSubjectKeyStore;
import org.chancery.features.access.engine.AccessLogService.LogId;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Finds the subject keys of one shard's access logs. An account's log uses the person's own key, and so is erased with
 * them. An identity number's log has a key of its own, so that nobody else's erasure can remove it.
 */
record LogKeys(String shard, SubjectKeyStore keys) {

    /** The secret that hides identity numbers in key ids. The office's logs, which are about no person, use it as their key. */
    private static final String SECRET = "access-log";

    private static final String IDENTIFIER = SECRET + ":";

    static LogId ofAccount(String personId) {
        return new LogId(personId, "");
    }

    /** @param target as {@link AccessPolicy#target} returns it */
    static LogId ofOffice(String target) {
        return new LogId(SECRET, target);
    }

    /** After an erasure, the same number gets a new log. */
    LogId ofIdentifier(String identifier) {
        SubjectKeyStore main = ShardScopedSubjectKeyStore.main(keys);
        byte[] secret = main.findCached(SECRET).orElseGet(() -> main.create(SECRET));
        for (int erasures = 0; ; erasures++) {
            String id = IDENTIFIER
                    + AccessLog.encode(Sha256.hmac(
                            secret, erasures + " " + identifier.strip().toUpperCase(Locale.ROOT)));
            if (main.findCached(id).isPresent() || !main.isErased(id)) {
                return new LogId(id, "");
            }
        }
    }

    /** Returns empty if the log has no key yet, or has been erased. */
    Optional<AccessLog> find(LogId id) {
        return storeOf(id).findCached(id.keyId()).map(key -> new AccessLog(key, shard + " " + id.target()));
    }

    /** Returns the logs that are not erased. Creating missing keys takes a quorum round. */
    Map<LogId, AccessLog> getOrCreate(Collection<LogId> ids) {
        Map<LogId, AccessLog> logs = new HashMap<>();
        Map<SubjectKeyStore, List<LogId>> missing = new HashMap<>();
        for (LogId id : Set.copyOf(ids)) {
            find(id).ifPresent(log -> logs.put(id, log));
            if (!logs.containsKey(id) && !storeOf(id).isErased(id.keyId())) {
                missing.computeIfAbsent(storeOf(id), store -> new ArrayList<>()).add(id);
            }
        }
        missing.forEach((store, absent) -> {
            Map<String, byte[]> created =
                    store.createAll(absent.stream().map(LogId::keyId).distinct().toList());
            absent.forEach(id -> logs.put(id, new AccessLog(created.get(id.keyId()), shard + " " + id.target())));
        });
        return logs;
    }

    private SubjectKeyStore storeOf(LogId id) {
        return id.keyId().startsWith(SECRET) ? ShardScopedSubjectKeyStore.main(keys) : keys;
    }
}
