package org.chancery.ledger.witness;

import org.chancery.ledger.verify.CaseCertificateNote;

/** A remote witness's response cannot be used. The message is one English sentence. */
class Trouble extends Exception {

    private static final long serialVersionUID = 1;

    /** In characters; bounded because messages quote untrusted names. */
    private static final int LONGEST = 500;

    Trouble(String why) {
        super(why.length() > LONGEST ? why.substring(0, LONGEST) + "…" : why);
    }

    /** The witness does not respond at all. */
    static final class Unreachable extends Trouble {

        private static final long serialVersionUID = 1;

        Unreachable(String why) {
            super(why);
        }
    }

    /** A validly signed certificate was rejected, which also retracts the witness's earlier ones for the case. */
    static final class Refused extends Trouble {

        private static final long serialVersionUID = 1;

        private final transient CaseCertificateNote certificate;

        Refused(CaseCertificateNote certificate, String why) {
            super(why);
            this.certificate = certificate;
        }

        CaseCertificateNote certificate() {
            return certificate;
        }
    }
}
