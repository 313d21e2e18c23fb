package org.chancery.engine.spi.module;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.node.EngineServices;

/** A module that knows the registered companies. Its answers decide who may act for one. */
public interface CompanyExtension extends EngineModule {

    /** @param representative the identity number of its legal representative, or of the last one if it has closed */
    record Company(String code, String name, Optional<String> representative, boolean closed) {}

    /** @param main the main shard's services */
    Optional<Company> findCompany(EngineServices main, String code);

    /** Returns the codes of the companies whose legal representative has this identity number. */
    List<String> findRepresented(EngineServices main, String identifier);
}
