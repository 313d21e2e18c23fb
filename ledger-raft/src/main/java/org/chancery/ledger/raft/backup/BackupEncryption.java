package org.chancery.ledger.raft.backup;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import org.chancery.ledger.log.OwnerOnlyFile;

/** Encrypts backup files in the age format (c2sp.org/age) with X25519 keys, so the {@code age} tool can read them too. */
public final class BackupEncryption {

    private BackupEncryption() {}

    /**
     * Creates a key pair and writes it to an owner-only identity file, as {@code age-keygen} does.
     *
     * @return the public key, which age calls the recipient
     * @throws java.nio.file.FileAlreadyExistsException if the file exists; it is never replaced
     */
    public static String generateIdentity(Path file) throws IOException {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            OwnerOnlyFile.create(file, "# public key: " + pair.getPublic() + "\n" + pair.getPrivate() + "\n");
            return pair.getPublic().toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK lacks X25519", e);
        }
    }

    /** Returns whether the text is a public key to which backups can be encrypted. */
    public static boolean isRecipient(String text) {
        try {
            X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(text);
            return true;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }

    /** The ciphertext is complete only once the returned stream is closed. */
    static OutputStream encrypt(OutputStream out, String recipient) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(
                            Channels.newChannel(out),
                            List.of(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient))));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt to " + recipient, e);
        }
    }

    static byte[] encrypt(byte[] plain, String recipient) throws IOException {
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
        try (OutputStream out = encrypt(encrypted, recipient)) {
            out.write(plain);
        }
        return encrypted.toByteArray();
    }

    /** @param identity a file with one or more private keys, one per line */
    static InputStream decrypt(InputStream in, Path identity) throws IOException {
        try {
            List<RecipientStanzaReader> keys = new ArrayList<>();
            for (String line : Files.readAllLines(identity)) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    keys.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(line.strip()));
                }
            }
            return Channels.newInputStream(
                    new StandardDecryptingChannelFactory().newDecryptingChannel(Channels.newChannel(in), keys));
        } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("it is damaged, or was not encrypted to the key in " + identity, e);
        }
    }

    static byte[] decrypt(byte[] encrypted, Path identity) throws IOException {
        try (InputStream in = decrypt(new ByteArrayInputStream(encrypted), identity)) {
            return in.readAllBytes();
        }
    }
}
