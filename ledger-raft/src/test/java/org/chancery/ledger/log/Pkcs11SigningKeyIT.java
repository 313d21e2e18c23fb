package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.LoginException;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.proof.NodeSigningKey;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests PKCS#11 keys with SoftHSM (Debian package softhsm2), generated as in the operating guide. */
@Requires(Tool.SOFTHSM)
@Tag(Suite.INTEROP)
class Pkcs11SigningKeyIT {

    private static final String ORIGIN = "chancery.example/main";
    private static final String PIN = "4711-pin";
    private static final TreeHead EMPTY = new TreeHead(0, new Hash(MerkleHasher.empty()));
    private static final Pattern SLOT = Pattern.compile("reassigned to slot (\\d+)");

    @TempDir
    private static Path directory;

    private static long slot;
    private static Path pinFile;

    /** SoftHSM locates its configuration through an environment variable, which the build sets. */
    @BeforeAll
    static void createToken() throws IOException, InterruptedException {
        Path settings = Path.of(System.getenv("SOFTHSM2_CONF"));
        Path tokens = Files.createDirectories(settings.resolveSibling("tokens"));
        Files.writeString(settings, "directories.tokendir = " + tokens + "\nobjectstore.backend = file\n");
        String initOutput =
                run("softhsm2-util", "--init-token", "--free", "--label", "log", "--so-pin", "so-pin", "--pin", PIN);
        Matcher found = SLOT.matcher(initOutput);
        assertThat(found.find()).as(initOutput).isTrue();
        slot = Long.parseLong(found.group(1));
        pinFile = ownerOnly("pin", PIN + "\n");
        generateKey("log");
    }

    @Test
    void keyCannotBeExported() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS11", provider());
        store.load(null, PIN.toCharArray());
        assertThat(store.getKey("log", null).getEncoded()).isNull();
        assertThat(store.getKey("log", null).toString()).contains(", sensitive, unextractable");
    }

    @Test
    void onlyTheSameTokenKeyUnlocksAKeystore(@TempDir Path data) throws IOException, InterruptedException {
        keytool("keystore", "-genseckey -keyalg AES -keysize 256");
        keytool("another", "-genseckey -keyalg AES -keysize 256");
        Function<String, byte[]> open = label -> {
            KeystoreSecret.derive(tokenConfig(label, pinFile)).applyTo(data);
            return FileSigningKey.open(data.resolve("log.p12"), "log", ORIGIN).publicKey();
        };
        byte[] created = open.apply("keystore");
        assertThatThrownBy(() -> open.apply("another")).hasMessageContaining("does not unlock");
        assertThatThrownBy(() -> open.apply("log")).hasMessageContaining("no AES key named 'log'");
        assertThat(open.apply("keystore")).isEqualTo(created);
    }

    @Test
    void itSignsCheckpoints() throws MalformedTextException {
        Pkcs11SigningKey token = Pkcs11SigningKey.open(tokenConfig("log", pinFile), ORIGIN);
        LogSigningKeys key =
                LogSigningKeys.open(directory.resolve("log.p12"), ORIGIN).withKey(token);
        for (int i = 0; i < 20; i++) {
            CheckpointNote note = CheckpointNote.parse(
                    key.sign(EMPTY, Instant.ofEpochSecond(1_795_000_000L + i)).note());
            assertThat(key.verifierKeys()).hasSize(2).allMatch(note::isSignedBy);
        }
        assertThat(key.verifierKeys().getLast().algorithm()).isEqualTo(SignatureAlgorithm.P256);
        assertThat(Pkcs11SigningKey.open(tokenConfig("log", pinFile), ORIGIN).publicKey())
                .isEqualTo(token.publicKey());
    }

    /** The certificate names the log but the verifier key names the node: key names are not stored in tokens. */
    @Test
    void nodeSignsItsRecordsWithIt() {
        NodeSigningKey node = NodeSigningKey.fromToken(tokenConfig("log", pinFile), "engine-1");
        byte[] record = "{}".getBytes(StandardCharsets.UTF_8);
        Map<String, String> signature = node.sign(record);
        assertThat(signature).containsEntry("algorithm", "p-256").containsEntry("key", node.text());
        assertThat(node.text()).startsWith("engine-1+");
        assertThat(SignatureAlgorithm.P256.verify(
                        Pkcs11SigningKey.open(tokenConfig("log", pinFile), ORIGIN)
                                .publicKey(),
                        record,
                        Base64.getDecoder().decode(signature.get("value"))))
                .isTrue();
    }

    @Test
    void tokenSignsAgainAfterAnOutage() {
        Pkcs11SigningKey token = Pkcs11SigningKey.open(tokenConfig("log", pinFile), ORIGIN);
        byte[] message = "message".getBytes(StandardCharsets.UTF_8);
        token.sign(message);
        // simulates unplugging and reconnecting the token
        logOut();
        assertThatThrownBy(() -> token.sign(message))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("slot " + slot)
                .hasMessageContaining("Nothing is lost");
        assertThat(SignatureAlgorithm.P256.verify(token.publicKey(), message, token.sign(message)))
                .isTrue();
    }

    @Test
    void wrongPinIsTriedOnceAndNotDisclosed() throws IOException {
        logOut(); // a token checks the PIN only once per process
        Path wrong = ownerOnly("wrong", "0000-secret\n");
        assertThatThrownBy(() -> Pkcs11SigningKey.open(tokenConfig("log", wrong), ORIGIN))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("rejects the PIN in " + wrong)
                .hasMessageContaining("not tried again")
                .hasMessageNotContaining("0000-secret");
        Path mayChange = ownerOnly("changing", PIN);
        Pkcs11SigningKey token = Pkcs11SigningKey.open(tokenConfig("log", mayChange), ORIGIN);
        byte[] message = {1};
        token.sign(message);
        Files.writeString(mayChange, "0000-secret");
        logOut();
        assertThatThrownBy(() -> token.sign(message)).hasMessageContaining("CKR_");
        assertThatThrownBy(() -> token.sign(message)).hasMessageContaining("rejects the PIN");
        // the PIN is correct again, but there is no automatic retry after a rejection
        Files.writeString(mayChange, PIN);
        assertThatThrownBy(() -> token.sign(message)).hasMessageContaining("rejects the PIN");
        assertThat(Pkcs11SigningKey.open(tokenConfig("log", mayChange), ORIGIN).sign(message))
                .isNotEmpty();
    }

    @Test
    void missingOrInsecureSettingsAreReported() throws IOException {
        assertRejected(tokenConfig("other", pinFile), "no key with a certificate named 'other'");
        assertRejected(new SigningConfig.Token(Tool.SOFTHSM.path(), slot + 1, "log", pinFile), "slot " + (slot + 1));
        assertRejected(
                new SigningConfig.Token(Path.of("/nowhere/lib.so"), slot, "log", pinFile),
                "no library /nowhere/lib.so");
        Path open = ownerOnly("open", PIN);
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
        assertRejected(tokenConfig("log", open), "chmod 600");
        assertRejected(tokenConfig("log", directory.resolve("none")), "none");
    }

    /** Rotates from a file key to a token key, then replaces that key as lost. Neither happens automatically. */
    @Test
    void logChangesToAKeyInATokenByAnEntry() throws IOException, InterruptedException {
        generateKey("next");
        Path data = Files.createDirectories(directory.resolve("data"));
        LogKeyAdmin.Officer clerk = new LogKeyAdmin.Officer("clerk.test", directory.resolve("clerk.p12"));
        Files.writeString(data.resolve("officers.vkey"), LogKeyAdmin.loadOrCreateOfficerKey(clerk) + "\n");
        LedgerNodeConfig plain = LedgerNodeConfig.singleMachine(ORIGIN, data);
        LedgerNodeConfig inFile =
                plain.withSigning(new SigningConfig(Set.of(SigningConfig.Algorithm.P256), Optional.empty()));
        LedgerNodeConfig inToken =
                plain.withSigning(new SigningConfig(Set.of(), Optional.of(tokenConfig("log", pinFile))));
        LedgerNode.start(inFile).close();
        assertThatThrownBy(() -> LedgerNode.start(inToken))
                .hasMessageContaining("keys rotate --algorithm p-256 --label");

        LogKeyAdmin.Reason routine = new LogKeyAdmin.Reason.Routine();
        LogKeyAdmin.ChangeResult change = LogKeyAdmin.rotate(
                inToken, new LogKeyAdmin.KeySlot.InToken("log"), routine, List.of(clerk), Clock.systemUTC());
        assertThat(change.entries()).containsExactly(0L, 1L);
        assertThat(Files.readAllLines(data.resolve("log.vkey")).getLast()).isEqualTo(change.key());
        assertThat(data.resolve("voter-1/keys/log.p-256.p12")).doesNotExist();
        assertThatThrownBy(() -> LedgerNode.start(inFile)).hasMessageContaining("its key is in a token");
        assertThatThrownBy(() -> LogKeyAdmin.rotate(
                        inToken, new LogKeyAdmin.KeySlot.InToken("log"), routine, List.of(clerk), Clock.systemUTC()))
                .hasMessageContaining("already the active key");
        assertThatThrownBy(() -> LogKeyAdmin.rotate(
                        inToken,
                        new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256),
                        routine,
                        List.of(clerk),
                        Clock.systemUTC()))
                .hasMessageContaining("--label");

        LogKeyAdmin.ChangeResult next = LogKeyAdmin.rotate(
                inToken,
                new LogKeyAdmin.KeySlot.InToken("next"),
                new LogKeyAdmin.Reason.Lost(),
                List.of(clerk),
                Clock.systemUTC());
        assertThat(next.entries()).containsExactly(2L, 3L);
        assertThat(Files.readString(data.resolve("log.keys")).lines()).hasSizeGreaterThan(4);
        assertThatThrownBy(() -> LedgerNode.start(inToken)).hasMessageContaining(change.key());
        // a retired key cannot be reactivated
        LedgerNodeConfig inNext =
                plain.withSigning(new SigningConfig(Set.of(), Optional.of(tokenConfig("next", pinFile))));
        assertThatThrownBy(() -> LogKeyAdmin.rotate(
                        inNext, new LogKeyAdmin.KeySlot.InToken("log"), routine, List.of(clerk), Clock.systemUTC()))
                .hasMessageContaining("was revoked");
        assertThat(data.resolve("log.p-256.next")).doesNotExist();
        assertRecoveryFromLostToken(data, inFile, inNext, clerk);
    }

    /** The token can no longer sign, so the next key is a file key again. Two entries record the change. */
    private static void assertRecoveryFromLostToken(
            Path data, LedgerNodeConfig inFile, LedgerNodeConfig inToken, LogKeyAdmin.Officer clerk)
            throws IOException {
        LogKeyAdmin.KeySlot file = new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256);
        String before = Files.readAllLines(data.resolve("log.vkey")).getLast();
        assertThatThrownBy(() -> LogKeyAdmin.rotate(
                        inFile, file, new LogKeyAdmin.Reason.Routine(), List.of(clerk), Clock.systemUTC()))
                .hasMessageContaining("must sign the entry");
        assertThat(data.resolve("log.p-256.next")).doesNotExist();
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.rotate(inFile, file, new LogKeyAdmin.Reason.Lost(), List.of(clerk), Clock.systemUTC());
        assertThat(change.entries()).containsExactly(4L, 5L);
        assertThat(change.key()).isNotEqualTo(before);
        List<String> current = Files.readAllLines(data.resolve("log.p-256.current"));
        assertThat(current).hasSize(2).last().isEqualTo(change.key());
        for (int voter = 1; voter <= 3; voter++) {
            assertThat(data.resolve("voter-" + voter + "/keys").resolve(current.getFirst()))
                    .exists();
        }
        assertThat(Files.readAllLines(data.resolve("log.vkey")).getLast()).isEqualTo(change.key());
        assertThat(LogKeyAdmin.history(data).orElseThrow().lines()).hasSizeGreaterThan(6);
        assertThatThrownBy(() -> LedgerNode.start(inToken)).hasMessageContaining(before);
    }

    private static void assertRejected(SigningConfig.Token config, String reason) {
        assertThatThrownBy(() -> Pkcs11SigningKey.open(config, ORIGIN))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining(reason);
    }

    private static void logOut() {
        try {
            provider().logout();
        } catch (LoginException e) {
            throw new IllegalStateException(e);
        }
    }

    private static AuthProvider provider() {
        return (AuthProvider) Security.getProvider("SunPKCS11")
                .configure("--name=other\nlibrary=" + Tool.SOFTHSM.path() + "\nslot=" + slot + "\n");
    }

    private static SigningConfig.Token tokenConfig(String key, Path pin) {
        return new SigningConfig.Token(Tool.SOFTHSM.path(), slot, key, pin);
    }

    private static Path ownerOnly(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file;
    }

    /** Generates a key with the JDK's keytool, as an operator would. */
    private static void generateKey(String alias) throws IOException, InterruptedException {
        keytool(alias, "-genkeypair -keyalg EC -groupname secp256r1 -validity 36500 -dname CN=" + alias);
    }

    private static void keytool(String alias, String options) throws IOException, InterruptedException {
        String nonExportable = "attributes(generate,%s,*) = {\nCKA_SENSITIVE = true\nCKA_EXTRACTABLE = false\n}\n";
        Path settings = Files.writeString(
                directory.resolve(alias + ".cfg"),
                "name = chancery\nlibrary = " + Tool.SOFTHSM.path() + "\nslot = " + slot + "\n"
                        + nonExportable.formatted("CKO_PRIVATE_KEY") + nonExportable.formatted("CKO_SECRET_KEY"));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of((options + " -keystore NONE -storetype PKCS11 -addprovider SunPKCS11").split(" ")));
        command.addAll(
                List.of("-providerArg", settings.toString(), "-storepass:file", pinFile.toString(), "-alias", alias));
        run(command.toArray(String[]::new));
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(new ArrayList<>(List.of(command)))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }
}
