package org.chancery.console.nodes;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.BiFunction;
import org.chancery.ledger.Harmless;
import org.chancery.ledger.NodeRole;

/** Describes a line of a {@link org.chancery.ledger.NodeOrder}: its effect and the values to verify. */
final class ChangeWords {

    private final BiFunction<String, Object[], String> texts;

    /** @param texts translates a key with parameters */
    ChangeWords(BiFunction<String, Object[], String> texts) {
        this.texts = texts;
    }

    String of(String line) {
        String[] words = line.split(" ");
        return switch (words[0]) {
            case "add", "renew" ->
                words.length == 4
                        ? say("nodes.change." + words[0], Harmless.of(words[1]), Harmless.of(words[2]), hash(words[3]))
                        : Harmless.of(line);
            case "remove" ->
                say(
                        "nodes.change.remove",
                        Harmless.of(line.substring("remove".length()).strip()));
            case "role" ->
                words.length == 3 && NodeRole.of(words[2]).isPresent()
                        ? say("nodes.change." + words[2], Harmless.of(words[1]))
                        : Harmless.of(line);
            case "upgrade" ->
                words.length == 2 ? say("nodes.change.upgrade", Harmless.of(words[1])) : Harmless.of(line);
            default -> Harmless.of(line);
        };
    }

    /** Returns the certificate's fingerprint as the joining node printed it. */
    private static String hash(String certificate) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(Base64.getDecoder().decode(certificate)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return "–";
        }
    }

    private String say(String key, Object... values) {
        return texts.apply(key, values);
    }
}
