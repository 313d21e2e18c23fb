package org.chancery.audit.witness;

import org.chancery.audit.attestation.CaseCertificateNote;

/** A remote witness's response cannot be used. The message is one English sentence. */
class RemoteWitnessException extends Exception {

    /** In characters; bounded because messages quote untrusted names. */
    private static final int MAX_MESSAGE_LENGTH = 500;

    RemoteWitnessException(String reason) {
        super(reason.length() > MAX_MESSAGE_LENGTH ? reason.substring(0, MAX_MESSAGE_LENGTH) + "…" : reason);
    }

    /** The witness does not respond at all. */
    static final class UnreachableException extends RemoteWitnessException {

        UnreachableException(String reason) {
            super(reason);
        }
    }

    /** A validly signed certificate was rejected, which also retracts the witness's earlier ones for the case. */
    static final class RejectedCertificateException extends RemoteWitnessException {

        private final transient CaseCertificateNote certificate;

        RejectedCertificateException(CaseCertificateNote certificate, String reason) {
            super(reason);
            this.certificate = certificate;
        }

        CaseCertificateNote certificate() {
            return certificate;
        }
    }
}
