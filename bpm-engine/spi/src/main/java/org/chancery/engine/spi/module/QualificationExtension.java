package org.chancery.engine.spi.module;

import java.sql.Connection;
import java.time.LocalDate;
import org.chancery.engine.api.module.EngineModule;

/** A module that keeps the certificates that {@link org.chancery.engine.api.node.EngineConfig#approverCertificate} names. */
public interface QualificationExtension extends EngineModule {

    /**
     * Returns whether the person holds a certificate that is valid on that day; false if the register is unknown. Also
     * called on standbys, so it must neither write nor lock.
     *
     * @param main a connection to the main shard
     */
    boolean isCertified(Connection main, String register, String personId, LocalDate day);
}
