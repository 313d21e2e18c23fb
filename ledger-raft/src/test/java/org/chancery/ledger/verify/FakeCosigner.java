package org.chancery.ledger.verify;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A witness with a new key that cosigns any input. */
public final class FakeCosigner {

    private final KeyPair pair;
    private final WitnessKey key;

    public FakeCosigner(String name) {
        try {
            pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        byte[] encoded = pair.getPublic().getEncoded();
        key = new WitnessKey(name, Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    }

    public WitnessKey key() {
        return key;
    }

    /** Appends this witness's signature line to a receipt or note. */
    public String cosign(String text, long seconds) throws Exception {
        return text + signatureLine(text, seconds);
    }

    public String signatureLine(String text, long seconds) throws Exception {
        return lineWithClaimedTime(text, seconds, seconds);
    }

    /** Returns a signature line whose stated time may differ from the signed time. */
    public String lineWithClaimedTime(String text, long claimed, long seconds) throws Exception {
        int note = text.lastIndexOf("\n\n", text.lastIndexOf("\n\n") - 1);
        SignedNote checkpoint = SignedNote.parse(note < 0 ? text : text.substring(note + 2));
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(WitnessKey.message(checkpoint, seconds));
        return key.signatureLine(claimed, signer.sign()).line();
    }

    /**
     * Cosigns the receipt files in a directory, and returns the verifier's arguments with a policy that requires
     * this witness. The policy names no log.
     */
    public List<String> cosignFiles(Path directory, List<String> arguments) {
        try {
            for (File file : directory.toFile().listFiles((parent, name) -> name.endsWith(".receipt"))) {
                Files.writeString(file.toPath(), cosignOnce(Files.readString(file.toPath())));
            }
            Files.writeString(directory.resolve("fake.policy"), "witness w " + key.text() + "\nquorum w\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Stream.concat(arguments.stream(), Stream.of("--policy", "fake.policy"))
                .toList();
    }

    /** Cosigns a receipt just after {@link ReceiptFixture#SIGNED}, unless it is unsigned or already cosigned. */
    public String cosignOnce(String receipt) {
        try {
            boolean needed = receipt.contains("\n\n— ") && !receipt.contains("— " + key.name());
            return needed ? cosign(receipt, ReceiptFixture.SIGNED.getEpochSecond() + 1) : receipt;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
