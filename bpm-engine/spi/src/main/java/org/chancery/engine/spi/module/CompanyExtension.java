package org.chancery.engine.spi.module;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.node.EngineServices;

/** A module that knows the registered companies. Its answers decide who may act for one. */
public interface CompanyExtension extends EngineModule {

    /** @param representative the legal representative's identity number; empty if the company has closed or has none */
    record Company(String code, String name, Optional<String> representative) {}

    /** @param main the main shard's services */
    Optional<Company> findCompany(EngineServices main, String code);

    /** Returns the codes of the companies whose legal representative has this identity number. */
    List<String> findRepresented(EngineServices main, String identifier);
}
