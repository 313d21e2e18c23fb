package org.chancery.ledger.verify;

import java.util.List;

/** The result of verifying the officer signatures on a key entry. */
public sealed interface KeyAuthority {

    /** Names of the authorising officers, in alphabetical order. */
    List<String> officers();

    /** Enough of the officers that the verifier trusts authorised the entry. */
    record Authorized(List<String> officers) implements KeyAuthority {

        public Authorized {
            officers = List.copyOf(officers);
        }
    }

    /**
     * The signatures match the keys in the entry, but the verifier has no list of officers to check them against. The
     * list is empty if the entry names none.
     */
    record Claimed(List<String> officers) implements KeyAuthority {

        public Claimed {
            officers = List.copyOf(officers);
        }
    }

    /**
     * The entry is unauthorised: a signature is invalid, or too few officers signed.
     *
     * @param needed number of distinct officers required
     * @param officers those who did sign
     */
    record Unauthorized(int needed, List<String> officers) implements KeyAuthority {

        public Unauthorized {
            officers = List.copyOf(officers);
        }
    }
}
