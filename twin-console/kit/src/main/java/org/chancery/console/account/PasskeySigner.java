package org.chancery.console.account;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.account.UserAccount;

/**
 * Lets a feature ask the user to sign a challenge with a passkey, which also proves a second factor. The application
 * provides it as a bean.
 */
public interface PasskeySigner {

    /** A JavaScript expression that loads the console's module for passkeys. */
    String MODULE = "import(new URL('console/passkeys.js', document.baseURI))";

    boolean hasValidPasskey(UserAccount account);

    /** @param value the challenge in base64url, which must differ from any random one for signing in */
    SigningRequest requestSignature(UserAccount account, HttpServletRequest request, String value);

    /** A feature's bean that knows keys which were lost or are unsafe. They neither sign in nor prove a second factor. */
    interface Blocklist {

        /** @param publicKey a DER SubjectPublicKeyInfo */
        boolean contains(byte[] publicKey);
    }

    /**
     * A request for one of an account's passkeys to sign a challenge.
     *
     * @param options the argument of {@link #SCRIPT}
     * @param verifier takes the script's result; returns empty unless one of the account's valid passkeys has signed
     */
    record SigningRequest(String options, Function<String, Optional<Signature>> verifier) {

        public static final String SCRIPT = "return " + MODULE + ".then((passkeys) => passkeys.sign($0))";
    }

    /**
     * A verified assertion.
     *
     * @param publicKey a DER SubjectPublicKeyInfo
     */
    record Signature(byte[] publicKey, byte[] authenticatorData, byte[] clientData, byte[] signature) {}
}
