package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.spi.cases.CaseEntity;

/** Checks, on a best-effort basis, that a text identifies no person. */
@FunctionalInterface
public interface NonPersonalTextValidator {

    /**
     * @param cases the cases whose personal data must not appear; may be empty
     * @return the text to store
     * @throws org.chancery.engine.api.EngineException.InvalidInput if the text is rejected
     */
    String validate(Connection connection, List<CaseEntity> cases, String entered);
}
