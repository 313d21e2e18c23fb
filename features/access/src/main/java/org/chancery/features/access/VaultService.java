package org.chancery.features.access;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.ledger.Receipt;

/**
 * Keeps each citizen's vault: items that their browser has encrypted, and that no server can read. A grant is a
 * {@linkplain ConsentService consent}, and is withdrawn like one. Keys and short ciphertexts are in base64url;
 * {@code docs/reference/vault.md} has their format. Thread-safe.
 */
public interface VaultService {

    int MAX_ITEMS = 50;

    int MAX_PLAIN_FILE_BYTES = 4 << 20;

    /** A file's ciphertext also has a nonce and a tag. */
    int MAX_FILE_BYTES = MAX_PLAIN_FILE_BYTES + 28;

    /** Returns the sections of all deployed vault registers. */
    @Permission(value = SELF, roles = Role.APPLICANT)
    List<Section> listSections(Actor owner);

    @Permission(value = SELF, roles = Role.APPLICANT)
    Optional<Vault> find(Actor owner);

    /** Returns the records that wait for the user under their verified identity number, even if they have no vault. */
    @Permission(value = SELF, roles = Role.APPLICANT)
    List<Delivery> listDeliveries(Actor owner);

    /** Returns the departments that may deliver records, with the keys that verify those. */
    @Permission(roles = {Role.APPLICANT, Role.CLERK, Role.SUPERVISOR})
    List<Issuer> listIssuers(Actor actor);

    /** Creates the user's vault. Their identity must be verified. */
    @Permission(value = SELF, roles = Role.APPLICANT)
    @Command("vault.create")
    void create(Actor owner, String publicKey);

    /**
     * Adds an item. If it has the id of a delivery, it replaces that.
     *
     * @param publicKey the key to which the item is sealed; it must still be the vault's
     * @param file the file's ciphertext; empty for a text
     */
    @Permission(value = SELF, roles = Role.APPLICANT)
    @Command("vault.store")
    void store(Actor owner, String publicKey, Envelope envelope, byte[] file);

    @Permission(value = SELF, roles = Role.APPLICANT)
    byte[] readFile(Actor owner, String itemId);

    /**
     * Takes an item out of the vault and its grants, or declines a delivery. An item's ciphertext stays in the ledger until
     * the vault is erased.
     */
    @Permission(value = SELF, roles = Role.APPLICANT, secondFactor = true)
    @Command("vault.remove")
    void remove(Actor owner, String itemId);

    /**
     * Gives a consent that carries the keys of the sections' present items.
     *
     * @return the consent's id
     */
    @Permission(value = SELF, roles = Role.APPLICANT, secondFactor = true)
    @Command("vault.grant")
    String grant(Actor owner, Grant grant);

    /**
     * Withdraws all grants and destroys the vault's subject key. The user can then create a new vault. Like
     * {@link #remove}, it needs a verified identity.
     */
    @Permission(value = SELF, roles = Role.APPLICANT, secondFactor = true)
    @Command("vault.erase")
    void erase(Actor owner);

    /** Returns the erasures of the user's earlier vaults, newest first. */
    @Permission(value = SELF, roles = Role.APPLICANT)
    List<SubjectErasure> listErasures(Actor owner);

    @Permission(value = SELF, roles = Role.APPLICANT)
    Receipt certificate(Actor owner, String erasureId);

    @Permission(roles = {Role.APPLICANT, Role.CLERK, Role.SUPERVISOR})
    Optional<String> findDepartmentKey(Actor actor, String department);

    /** Sets the public key of the user's department. Only a supervisor can replace one; earlier grants then no longer open. */
    @Permission(
            value = OBJECT,
            roles = {Role.CLERK, Role.SUPERVISOR})
    @Command("vault.register-key")
    void registerDepartmentKey(Actor staff, String publicKey);

    /** Returns what a person shares with the user's department. The read is first recorded in their tracker. */
    @Permission(
            value = OBJECT,
            roles = {Role.CLERK, Role.SUPERVISOR})
    Answer request(Actor staff, Request request);

    /** Like {@link #request}, for the file of one item. */
    @Permission(
            value = OBJECT,
            roles = {Role.CLERK, Role.SUPERVISOR})
    byte[] requestFile(Actor staff, Request request, String itemId);

    /** A field of a vault register. The model's text {@code field.NAME} words it. */
    record Section(String register, String name, String definitionId) {}

    /**
     * A department's record, which only its owner's browser can encrypt for the vault.
     *
     * @param identifier the identity number of the person whom it is about
     * @param documentId its file, among the documents of the case
     * @param token the department's signature on it, as a compact JWS
     */
    record Delivery(
            String id,
            String identifier,
            String register,
            String section,
            String caseNumber,
            String documentId,
            String token) {

        /** Omits the personal data. */
        @Override
        public String toString() {
            return "Delivery[" + id + "]";
        }
    }

    /** @param keys the JWKs of its present and earlier seals */
    record Issuer(String register, String department, List<Map<String, Object>> keys) {}

    /** @param items oldest first */
    record Vault(String publicKey, List<Item> items) {}

    /**
     * What the browser makes of an item.
     *
     * @param id 16 random bytes
     * @param summary the text, or the file's name and type, encrypted with the item's content key
     * @param sealedKey the content key, sealed to the reader with HPKE
     */
    record Envelope(String id, String register, String section, String summary, String sealedKey) {}

    /** @param fileBytes zero for a text */
    record Item(Envelope envelope, int fileBytes, Instant added) {}

    /**
     * @param departmentKey the key to which the content keys are sealed; it must still be the department's
     * @param sealedKeys by item id, for exactly the items in the sections
     */
    record Grant(
            String register,
            String purpose,
            String department,
            Set<String> sections,
            int days,
            String departmentKey,
            Map<String, String> sealedKeys) {}

    /** @param identifier the owner's identity number */
    record Request(String register, String purpose, String identifier, Set<String> sections) {

        /** Omits the identity number. */
        @Override
        public String toString() {
            return "Request[" + register + "]";
        }
    }

    /** @param refused the code of the reason, by section */
    record Answer(List<SharedItem> items, Map<String, String> refused) {}

    /** @param ownerKey the public key of the item's vault, which is part of its associated data */
    record SharedItem(String ownerKey, Item item) {}
}
