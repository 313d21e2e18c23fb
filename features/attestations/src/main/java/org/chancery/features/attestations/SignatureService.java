package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.features.attestations.pki.PasskeySignature;

/**
 * Reads and signs the texts that {@code ${prepareDocument}} steps have fixed. Only a text's signers and readers see it.
 * Thread-safe.
 */
public interface SignatureService {

    /** The signer's name for the applicant. Any other is a party's. */
    String APPLICANT = "applicant";

    /** Returns the documents of a case, oldest first, including those that a later version has replaced. */
    @Permission(OBJECT)
    @AllowsAgents
    List<Summary> list(Actor actor, @RouteByCase String caseNumber);

    /** @throws EngineException.NotPermitted if someone in it has been erased, or the access policy refuses a field */
    @Permission(OBJECT)
    @AllowsAgents
    Content get(Actor actor, @RouteByCase String caseNumber, int number);

    /**
     * Adds the user's signature with a time stamp.
     *
     * @param signature the caller must have checked that its key is one of the user's passkeys
     * @throws EngineException.NotPermitted if the signature is wrong, its key is blocked, or there is no time stamp
     */
    @Permission(value = OBJECT, secondFactor = true)
    @Command("signatures.sign")
    void sign(Actor actor, @RouteByCase String caseNumber, int number, PasskeySignature signature);

    /** Returns whether the key with this {@linkplain PasskeySignature#keyId fingerprint} is blocked now. */
    @Permission(Permission.Check.NODE)
    boolean isKeyBlocked(String keyId);

    /** Returns the id of the user's open task that asks for nothing but their signature on this document. */
    @Permission(OBJECT)
    Optional<String> findSigningTask(Actor actor, @RouteByCase String caseNumber, String document);

    /**
     * @param number counted from 1 within the case
     * @param name the model's text {@code document.NAME.title} translates it
     * @param signed the time stamp of each signature that is valid, by signer
     * @param sealed the same by the seal's alias
     * @param canSign whether it waits for this user's signature
     */
    record Summary(
            int number,
            String name,
            String definitionId,
            SortedSet<String> signers,
            SortedMap<String, Instant> signed,
            SortedMap<String, Instant> sealed,
            boolean canSign) {}

    /** @param seals CAdES signatures by alias */
    record Content(String text, List<PartySignature> signatures, SortedMap<String, byte[]> seals) {

        /** Returns what is signed. */
        public byte[] bytes() {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    /**
     * @param timeStamp an RFC 3161 token for the signature's value
     * @param blockedFrom the time from which the key register distrusts the key, as of now
     */
    record PartySignature(String signer, PasskeySignature signature, byte[] timeStamp, Optional<Instant> blockedFrom) {}
}
