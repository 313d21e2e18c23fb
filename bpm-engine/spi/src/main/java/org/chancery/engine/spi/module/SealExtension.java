package org.chancery.engine.spi.module;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.spi.shard.LocalShard;

/** A module that holds the departments' seals, and lets other modules sign with them. Thread-safe. */
public interface SealExtension extends EngineModule {

    /**
     * Returns a compact JWS (RFC 7515) with the algorithm ES256. The caller decides whether the department has approved it.
     *
     * @param type the header {@code typ}, which keeps the signature from being used for anything else
     * @throws EngineException.NotPermitted if the department has no seal
     */
    String sign(LocalShard shard, String department, String type, Map<String, ?> claims);

    /** Returns the JWKs (RFC 7517) of a department's present and earlier seals. */
    List<Map<String, Object>> listPublicKeys(LocalShard shard, String department);
}
