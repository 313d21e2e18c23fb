package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.casefile.CaseFile;

/** Judges whether a text names nobody, as far as a program can. */
@FunctionalInterface
public interface ClearText {

    /**
     * @param cases of which it must tell nothing personal; there may be none
     * @return the text as it is kept
     * @throws org.chancery.engine.EngineException.InvalidInput if it is unfit
     */
    String of(Connection connection, List<CaseFile> cases, String entered);
}
