package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.casefile.CaseFile;

/** Checks, on a best-effort basis, that a text identifies no person. */
@FunctionalInterface
public interface ClearText {

    /**
     * @param cases the cases whose personal data must not appear; may be empty
     * @return the text to store
     * @throws org.chancery.engine.EngineException.InvalidInput if the text is rejected
     */
    String of(Connection connection, List<CaseFile> cases, String entered);
}
