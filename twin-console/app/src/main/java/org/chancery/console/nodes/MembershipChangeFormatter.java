package org.chancery.console.nodes;

import java.util.Base64;
import java.util.HexFormat;
import java.util.function.BiFunction;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.TextSanitizer;

/** Describes a line of a {@link org.chancery.ledger.MembershipChange}: its effect and the values to verify. */
final class MembershipChangeFormatter {

    private final BiFunction<String, Object[], String> texts;

    /** @param texts translates a key with parameters */
    MembershipChangeFormatter(BiFunction<String, Object[], String> texts) {
        this.texts = texts;
    }

    String format(String line) {
        String[] tokens = line.split(" ");
        return switch (tokens[0]) {
            case "add", "renew" ->
                tokens.length == 4
                        ? message(
                                "nodes.change." + tokens[0],
                                TextSanitizer.sanitize(tokens[1]),
                                TextSanitizer.sanitize(tokens[2]),
                                fingerprint(tokens[3]))
                        : TextSanitizer.sanitize(line);
            case "remove" ->
                message(
                        "nodes.change.remove",
                        TextSanitizer.sanitize(line.substring("remove".length()).strip()));
            case "role" ->
                tokens.length == 3 && NodeRole.of(tokens[2]).isPresent()
                        ? message("nodes.change." + tokens[2], TextSanitizer.sanitize(tokens[1]))
                        : TextSanitizer.sanitize(line);
            case "upgrade", "enable" ->
                tokens.length > 1
                        ? message(
                                "nodes.change." + tokens[0],
                                TextSanitizer.sanitize(line.substring(tokens[0].length() + 1)))
                        : TextSanitizer.sanitize(line);
            default -> TextSanitizer.sanitize(line);
        };
    }

    /** Returns the certificate's fingerprint as the joining node printed it. */
    private static String fingerprint(String certificate) {
        try {
            return HexFormat.of().formatHex(Sha256.of(Base64.getDecoder().decode(certificate)));
        } catch (IllegalArgumentException e) {
            return "–";
        }
    }

    private String message(String key, Object... values) {
        return texts.apply(key, values);
    }
}
