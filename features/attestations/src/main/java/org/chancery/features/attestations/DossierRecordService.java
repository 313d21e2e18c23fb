package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.NODE;

import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/** Records exported dossiers and sealed PDF files in the main ledger, so that a seal alone cannot make one. Thread-safe. */
public interface DossierRecordService {

    /**
     * @param type {@link Dossier#EVENT} or {@code file-sealed}
     * @param certificate the SHA-256 of the certificate that will seal it, in base64url
     * @param content the {@linkplain Dossier#digest digest} of a dossier's files, or the SHA-256 of the unsigned PDF
     * @return the record's id
     * @throws EngineException.NotPermitted if the user has exported too many in the last hour
     */
    @Permission(NODE)
    @Command("dossiers.record")
    String recordSealing(Actor exporter, String type, String certificate, String content);

    /** Returns a record's receipt. Waits a few seconds for the witnesses. */
    @Permission(NODE)
    String receipt(String record);
}
