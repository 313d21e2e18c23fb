package org.chancery.features.access.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.access.VaultService.Delivery;
import org.chancery.features.access.VaultService.Item;

/**
 * Accesses one vault's rows in {@code CH_VAULT} and {@code CH_VAULT_ITEM}, within one transaction. A person's deliveries
 * are rows of the latter too, under {@link VaultCipher#forDeliveries}.
 */
record VaultRepository(Connection connection, VaultCipher cipher) {

    private static final String PUBLIC_KEY = "public key";
    private static final String SELECT_VAULT = "select CIPHERTEXT_ from CH_VAULT where NAME_ = ?";

    /** @param parts the ids of the records that hold its file */
    record StoredItem(Item item, List<UUID> parts) {

        String id() {
            return item.envelope().id();
        }
    }

    Optional<String> findPublicKey() {
        return findPublicKey(SELECT_VAULT);
    }

    /** Like {@link #findPublicKey()}, and orders the vault's writers. */
    Optional<String> lock() {
        return findPublicKey(SELECT_VAULT + " for update");
    }

    private Optional<String> findPublicKey(String sql) {
        return Jdbc.first(connection, sql, row -> decrypt(PUBLIC_KEY, row.getString(1)), cipher.name());
    }

    void insertVault(String publicKey) {
        Jdbc.update(
                connection,
                "insert into CH_VAULT (NAME_, PARTS_, CIPHERTEXT_) values (?, 0, ?)",
                cipher.name(),
                encrypt(PUBLIC_KEY, publicKey));
    }

    void countPart() {
        Jdbc.first(
                        connection,
                        "select PARTS_ from CH_VAULT where NAME_ = ? for update",
                        row -> row.getLong(1),
                        cipher.name())
                .ifPresent(parts -> Jdbc.update(
                        connection, "update CH_VAULT set PARTS_ = ? where NAME_ = ?", parts + 1, cipher.name()));
    }

    void deleteVault() {
        Jdbc.strings(connection, "select ID_ from CH_VAULT_ITEM where VAULT_ = ?", cipher.name())
                .forEach(this::deleteItem);
        Jdbc.update(connection, "delete from CH_VAULT where NAME_ = ?", cipher.name());
    }

    /** Returns the items, oldest first. */
    List<StoredItem> findItems() {
        return findRows(StoredItem.class).stream()
                .sorted(Comparator.comparing(stored -> stored.item().added()))
                .toList();
    }

    List<Delivery> findDeliveries() {
        return findRows(Delivery.class);
    }

    private <T> List<T> findRows(Class<T> type) {
        return Jdbc.query(
                connection,
                "select ID_, CIPHERTEXT_ from CH_VAULT_ITEM where VAULT_ = ? order by ID_",
                row -> EntryCodec.read(decrypt(row.getString(1), row.getString(2)), type),
                cipher.name());
    }

    Optional<StoredItem> findItem(String id) {
        return findItems().stream().filter(stored -> stored.id().equals(id)).findFirst();
    }

    void insertItem(StoredItem stored) {
        insertRow(stored.id(), stored);
    }

    void insertDelivery(Delivery delivery) {
        insertRow(delivery.id(), delivery);
    }

    private void insertRow(String id, Object value) {
        Jdbc.update(
                connection,
                "insert into CH_VAULT_ITEM (VAULT_, ID_, CIPHERTEXT_) values (?, ?, ?)",
                cipher.name(),
                id,
                encrypt(id, EntryCodec.write(value)));
    }

    void deleteItem(String id) {
        Jdbc.update(connection, "delete from CH_VAULT_ITEM where VAULT_ = ? and ID_ = ?", cipher.name(), id);
    }

    private String encrypt(String row, String text) {
        return AccessLog.encode(cipher.encrypt(row, text.getBytes(UTF_8)));
    }

    private String decrypt(String row, String ciphertext) {
        return new String(cipher.decrypt(row, Base64.getUrlDecoder().decode(ciphertext)), UTF_8);
    }
}
